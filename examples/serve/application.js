// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// A real Fabric application: it submits a transaction, hears of its block, and evaluates.
// Usage: node application.js results/ledger-served/connect
'use strict';

const connect = require('./connect');

async function main() {
    const { client, network } = connect(process.argv[2]);
    const contract = network.getContract('basic');
    const blocks = await network.getFilteredBlockEvents();
    const id = `asset${Date.now()}`;

    const began = Date.now();
    await contract.submitTransaction('CreateAsset', id, 'blue', '5', 'Tomoko', '300');
    console.log(`committed after ${Date.now() - began} ms`);
    for await (const block of blocks) {
        console.log(`heard of block ${block.getNumber()}`);
        break;
    }
    console.log(Buffer.from(await contract.evaluateTransaction('ReadAsset', id)).toString());
    blocks.close();
    client.close();
}

main();
