// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Connects Fabric's SDK as User1 of Org1, by the files that `iot-ledger serve` has written.
'use strict';

const crypto = require('node:crypto');
const fs = require('node:fs');
const path = require('node:path');
const grpc = require('@grpc/grpc-js');
const { connect, signers } = require('@hyperledger/fabric-gateway');

// `folder` is connect/ of the results, `peer` counts those of Org1 from 0.
module.exports = (folder, peer = 0) => {
    const read = (file) => fs.readFileSync(path.join(folder, 'peerOrganizations/org1.example.com', file));
    const user = 'users/User1@org1.example.com';
    const profile = JSON.parse(read('connection-org1.json'));
    const { mspid, peers } = profile.organizations.Org1;
    const { url, tlsCACerts, grpcOptions } = profile.peers[peers[peer]];
    const client = tlsCACerts
        ? new grpc.Client(new URL(url).host, grpc.credentials.createSsl(Buffer.from(tlsCACerts.pem)),
            { 'grpc.ssl_target_name_override': grpcOptions.hostnameOverride })
        : new grpc.Client(new URL(url).host, grpc.credentials.createInsecure());
    const gateway = connect({
        client,
        identity: { mspId: mspid, credentials: read(`${user}/msp/signcerts/cert.pem`) },
        signer: signers.newPrivateKeySigner(crypto.createPrivateKey(read(`${user}/msp/keystore/priv_sk`))),
    });
    return { client, gateway, network: gateway.getNetwork(Object.keys(profile.channels)[0]) };
};
