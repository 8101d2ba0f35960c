// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// fabric-network at the chaincode of test_test_network.py. It prints what it has seen, as JSON, on its last line.
// Usage: node network.js FOLDER
'use strict';

const crypto = require('node:crypto');
const fs = require('node:fs');
const { Gateway, Wallets } = require('fabric-network-2');
const { BlockDecoder } = require('fabric-common');
const { common } = require('fabric-protos');
const enroll = require('../../examples/serve/enroll');

const folder = process.argv[2];
const profile = JSON.parse(fs.readFileSync(`${folder}/peerOrganizations/org1.example.com/connection-org1.json`));
const failure = (promise) => promise.then(() => 'none', (error) => error.errors?.[0]?.code ?? error.message);
const attributes = (pem) =>
    JSON.parse(new crypto.X509Certificate(pem).raw.toString('latin1').match(/{"attrs":{.*?}}/)[0]).attrs;

async function connect(config, options) {
    const gateway = new Gateway();
    await gateway.connect(config, options);
    return gateway.getNetwork('mychannel');
}

async function main() {
    const request = { enrollmentID: 'meter7', affiliation: 'org1.department1',
        attrs: [{ name: 'site', value: 'north', ecert: true }, { name: 'floor', value: '2' }] };
    const { ca, admin, user, secret, identity } = await enroll(profile, request);
    const seen = {
        subject: new crypto.X509Certificate(identity.credentials.certificate).subject.split('\n'),
        attributes: attributes(identity.credentials.certificate),
        asked: attributes((await ca.reenroll(user, [{ name: 'floor' }, { name: 'room', optional: true }])).certificate),
        refusals: [
            await failure(ca.enroll({ enrollmentID: 'meter7', enrollmentSecret: secret })), // the SDK allows one
            await failure(ca.register(request, admin)),
            await failure(ca.register({ enrollmentID: 'meter8', affiliation: 'org1.department1' }, user))],
    };

    // As in the test network, the profile has one peer and no orderer: discovery must find the rest.
    const peer0 = 'peer0.org1.example.com';
    const network = await connect(
        { name: 'small', organizations: { Org1: { mspid: 'Org1MSP', peers: [peer0] } }, peers: { [peer0]: profile.peers[peer0] } },
        { identity, discovery: { enabled: true, asLocalhost: true } });
    const channel = network.getChannel();
    const contract = network.getContract('counter');
    let hear;
    const heard = new Promise((resolve) => { hear = resolve; });
    await contract.addContractListener(async (event) => hear(event));
    const transaction = contract.createTransaction('add');
    seen.result = (await transaction.submit('a', '5')).toString();
    seen.discovered = [...channel.getEndorsers(), ...channel.getCommitters()].map((node) => node.name).sort();
    const event = await heard;
    seen.event = [event.eventName, event.payload.toString()];

    const wallet = await Wallets.newFileSystemWallet(`${folder}/wallet/org2`);
    const other = await connect(profile, { wallet, identity: 'User1', discovery: { enabled: false } });
    seen.withoutDiscovery = (await other.getContract('counter').submitTransaction('add', 'b', '2')).toString();

    const qscc = (name, ...args) => other.getContract('qscc').evaluateTransaction(name, 'mychannel', ...args);
    const info = common.BlockchainInfo.decode(await qscc('GetChainInfo'));
    const last = await qscc('GetBlockByHash', Buffer.from(info.currentBlockHash));
    const own = BlockDecoder.decode(await qscc('GetBlockByTxID', transaction.getTransactionId()));
    const found = BlockDecoder.decodeTransaction(await qscc('GetTransactionByID', transaction.getTransactionId()));
    seen.height = Number(info.height);
    seen.qscc = [
        last.equals(await qscc('GetBlockByNumber', `${seen.height - 1}`)),
        BlockDecoder.decode(last).header.previous_hash.equals(info.previousBlockHash),
        own.header.number.equals(event.getTransactionEvent().getBlockEvent().blockNumber),
        found.transactionEnvelope.payload.header.channel_header.tx_id === transaction.getTransactionId()];
    seen.missing = await qscc('GetBlockByNumber', '99').catch((error) => error.message);

    // `peer channel getinfo` names no channel in its header.
    seen.withoutChannel = [];
    for (const own of [network, other]) {
        const { client, identityContext } = own.getGateway();
        const nowhere = client.newChannel('nowhere');
        nowhere.name = '';
        const query = nowhere.newQuery('qscc');
        query.build(identityContext, { fcn: 'GetChainInfo', args: ['mychannel'] });
        query.sign(identityContext);
        const { responses: [answer], errors } = await query.send({ targets: channel.getEndorsers('Org1MSP').slice(0, 1) });
        seen.withoutChannel.push(answer ? [answer.response.status, answer.endorsement ?? null] : errors[0].details);
    }

    // The orderer's Deliver, which this SDK has no class for.
    const { orderer } = require('fabric-protos').services;
    const { endpoint } = channel.getCommitters()[0];
    const seek = channel.newEventService('seek');
    seek.build(network.getGateway().identityContext, { startBlock: 1, endBlock: 1 });
    seek.sign(network.getGateway().identityContext);
    const stream = new orderer.AtomicBroadcast(endpoint.addr, endpoint.creds, {}).deliver();
    stream.write(seek.getSignedEnvelope());
    seen.delivered = await new Promise((resolve) => stream.once('data', (answer) => resolve(Number(answer.block.header.number))));

    console.log(JSON.stringify(seen));
    process.exit(0);
}

main();
