// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Fabric's SDK at the chaincode of test_fabric_programs.py. It prints what it has seen, as JSON.
// Usage: node gateway.js FOLDER
'use strict';

const connect = require('../../examples/serve/connect');

const toText = (bytes) => Buffer.from(bytes).toString();
const describe = (error) => [`${error.constructor.name} ${error.message}`,
    ...error.details.map(({ mspId, address, message }) => `${mspId} ${address} ${message}`)].join('; ');
const failure = (promise) => promise.then(() => 'none', describe);
async function first(events) {
    for await (const event of events) {
        events.close();
        return event;
    }
}

async function main() {
    const { client, gateway, network } = connect(process.argv[2]);
    const other = connect(process.argv[2], 1);
    const contract = network.getContract('counter');
    const events = await other.network.getChaincodeEvents('counter', { startBlock: 0n });
    const seen = { result: toText(await contract.submitTransaction('add', 'a', '5')) };

    const event = await first(events);
    seen.event = [event.eventName, toText(event.payload)];
    const block = await first(await network.getBlockEvents({ startBlock: event.blockNumber }));
    seen.transactionsInBlock = block.getData().getDataList().length;
    seen.value = toText(await other.network.getContract('counter').evaluateTransaction('get', 'a'));
    seen.ofOrg2 = toText(await contract.evaluate('get', { arguments: ['a'], endorsingOrganizations: ['Org2MSP'] }));
    seen.ofNobody = await failure(contract.evaluate('get', { arguments: ['a'], endorsingOrganizations: ['NoMSP'] }));

    const rivals = await Promise.all([1, 2].map(() => contract.newProposal('add', { arguments: ['a', '1'] }).endorse()));
    const commits = await Promise.all(rivals.map((transaction) => transaction.submit()));
    seen.codes = (await Promise.all(commits.map((commit) => commit.getStatus()))).map((status) => status.code).sort();
    seen.unknown = await failure(contract.submitTransaction('nothing'));

    const [signed, unsigned] = [1, 2].map(() => contract.newProposal('get', { arguments: ['a'] }));
    await signed.evaluate();
    const signature = require('@hyperledger/fabric-protos').gateway.ProposedTransaction.deserializeBinary(signed.getBytes())
        .getProposal().getSignature_asU8();
    seen.forged = await failure(gateway.newSignedProposal(unsigned.getBytes(), signature).evaluate());

    console.log(JSON.stringify(seen));
    client.close();
    other.client.close();
}

main();
