// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Prints, as JSON, the CPU times [s] that one of Fabric's SDKs takes at a served ledger. See measure_node_sdks.py.
// Usage: node node-sdk-load.js FOLDER fabric-gateway|fabric-network
'use strict';

const { execFile } = require('node:child_process');
const crypto = require('node:crypto');
const fs = require('node:fs');
const { promisify } = require('node:util');

const [folder, mode] = process.argv.slice(2);
const CALLS = 500; // of each measurement
const WARM_UP = 2 * CALLS; // calls before it, while Node.js compiles
const IN_FLIGHT = 50;
const LARGE = 64000; // [B] of a value
const LISTENERS = 30; // connections that only receive blocks
const BLOCKS = { small: { blocks: 30, size: 1 }, large: { blocks: 6, size: 100 } };

const asset = (id = crypto.randomUUID(), color = 'blue') => [id, color, '5', 'Tom', '300'];
const numbers = (count) => [...Array(count).keys()];

async function cpuOf(work) {
    const before = process.cpuUsage();
    await work();
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1e6;
}

// Calls `call` with each number below `count`, in a closed loop.
function repeat(count, call) {
    let next = 0;
    return Promise.all(numbers(IN_FLIGHT).map(async () => {
        while (next < count) {
            await call(next++);
        }
    }));
}

async function perCall(call, warmUp = WARM_UP) {
    await repeat(warmUp, call);
    return await cpuOf(() => repeat(CALLS, (number) => call(warmUp + number))) / CALLS;
}

async function measureQueries(contract) {
    await contract.submitTransaction('CreateAsset', ...asset(`${mode} small`));
    await contract.submitTransaction('CreateAsset', ...asset(`${mode} large`, 'x'.repeat(LARGE)));
    const read = (size) => () => contract.evaluateTransaction('ReadAsset', `${mode} ${size}`);
    const query = await perCall(read('small'), 4 * WARM_UP);
    return { query, byte: (await perCall(read('large'), IN_FLIGHT) - query) / LARGE };
}

// Has another process append blocks.
const append = (kind) => promisify(execFile)(process.execPath, [__filename, folder, kind]);

async function appendBlocks({ blocks, size }) {
    const contract = require('../examples/serve/connect')(folder).network.getContract('basic');
    const endorse = () => contract.newProposal('CreateAsset', { arguments: asset() }).endorse();
    for (let block = 0; block < blocks; block++) {
        const transactions = await Promise.all(numbers(size).map(endorse));
        await Promise.all(transactions.map(async (transaction) => (await transaction.submit()).getStatus()));
    }
    return {};
}

// The CPU time of one listener while blocks arrive, and their number and bytes. `observer` has counted these.
async function measureBlocks(observer) {
    const measured = {};
    await append('small'); // warms up
    for (const kind of Object.keys(BLOCKS)) {
        Object.assign(observer, { blocks: 0, bytes: 0 });
        const cpu = await cpuOf(() => append(kind));
        measured[kind] = { cpu: cpu / LISTENERS, ...observer };
    }
    return measured;
}

async function listen(network, heard) {
    for await (const block of await network.getFilteredBlockEvents()) {
        heard(block);
    }
}

function observe() {
    const observer = { blocks: 0, bytes: 0 };
    listen(require('../examples/serve/connect')(folder).network, (block) => {
        observer.blocks += 1;
        observer.bytes += block.serializeBinary().length;
    });
    return observer;
}

async function measureGateway() {
    const connect = require('../examples/serve/connect');
    const contract = connect(folder).network.getContract('basic');
    const measured = await measureQueries(contract);
    const steps = []; // what the last step has made of each transaction
    const step = (advance) => perCall(async (number) => { steps[number] = await advance(steps[number]); });
    measured.propose = await step(() => contract.newProposal('CreateAsset', { arguments: asset() }));
    measured.endorse = await step((proposal) => proposal.endorse());
    measured.submit = await step((transaction) => transaction.submit());
    measured.commitStatus = await step((commit) => commit.getStatus());
    numbers(LISTENERS - 1).forEach(() => listen(connect(folder).network, () => {}));
    return { ...measured, blocks: await measureBlocks(observe()) };
}

async function measureNetwork() {
    const { Gateway, Wallets, DefaultEventHandlerStrategies } = require('fabric-network-2');
    const profile = JSON.parse(fs.readFileSync(`${folder}/peerOrganizations/org1.example.com/connection-org1.json`));
    const wallet = await Wallets.newFileSystemWallet(`${folder}/wallet/org1`);
    async function connect() {
        const gateway = new Gateway();
        await gateway.connect(profile, {
            wallet,
            identity: 'User1',
            discovery: { enabled: true, asLocalhost: true },
            eventHandlerOptions: { strategy: DefaultEventHandlerStrategies.MSPID_SCOPE_ANYFORTX },
        });
        return (await gateway.getNetwork('mychannel')).getContract('basic');
    }
    const contract = await connect();
    const measured = await measureQueries(contract);
    measured.write = await perCall(() => contract.submitTransaction('CreateAsset', ...asset()));
    for (let listener = 1; listener < LISTENERS; listener++) { // its first write opens its stream of blocks
        await (await connect()).submitTransaction('CreateAsset', ...asset());
    }
    return { ...measured, blocks: await measureBlocks(observe()) };
}

const measure = { 'fabric-gateway': measureGateway, 'fabric-network': measureNetwork }[mode];
(measure ? measure() : appendBlocks(BLOCKS[mode])).then((measured) => {
    console.log(JSON.stringify(measured));
    process.exit(0);
});
