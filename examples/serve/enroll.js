// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// An application on the older SDK: it gets an identity from the certificate authority, discovers the network, and
// submits a transaction. package.json installs fabric-network as fabric-network-2, because Caliper refuses to start
// if it finds two SDKs.
// Usage: node enroll.js results/ledger-served/connect
'use strict';

const fs = require('node:fs');
const FabricCAServices = require('fabric-ca-client');
const { Gateway, Wallets } = require('fabric-network-2');

// Registers a user of Org1 and enrolls it. `request` has its enrollmentID, and perhaps affiliation and attrs.
async function enroll(profile, request) {
    const { url, tlsCACerts, caName } = profile.certificateAuthorities['ca.org1.example.com'];
    const ca = new FabricCAServices(url, { trustedRoots: tlsCACerts.pem, verify: true }, caName);
    const toIdentity = ({ certificate, key }) =>
        ({ type: 'X.509', mspId: 'Org1MSP', credentials: { certificate, privateKey: key.toBytes() } });
    const provider = (await Wallets.newInMemoryWallet()).getProviderRegistry().getProvider('X.509');
    const toUser = (identity) => provider.getUserContext(identity, 'user');

    const admin = await toUser(toIdentity(await ca.enroll({ enrollmentID: 'admin', enrollmentSecret: 'adminpw' })));
    const secret = await ca.register({ role: 'client', ...request }, admin);
    const identity = toIdentity(await ca.enroll({ enrollmentID: request.enrollmentID, enrollmentSecret: secret }));
    return { ca, admin, secret, identity, user: await toUser(identity) };
}

async function main() {
    const profile = JSON.parse(fs.readFileSync(`${process.argv[2]}/peerOrganizations/org1.example.com/connection-org1.json`));
    const id = `meter${Date.now()}`;
    const { identity } = await enroll(profile, { enrollmentID: id });
    const gateway = new Gateway();
    await gateway.connect(profile, { identity, discovery: { enabled: true, asLocalhost: true } });
    const contract = (await gateway.getNetwork('mychannel')).getContract('basic');

    await contract.submitTransaction('CreateAsset', id, 'blue', '5', 'Tomoko', '300');
    console.log((await contract.evaluateTransaction('ReadAsset', id)).toString());
    gateway.disconnect();
}

module.exports = enroll;
if (require.main === module) {
    main();
}
