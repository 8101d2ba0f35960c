// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Creates an asset of a random color with each transaction.
'use strict';

const { randomUUID } = require('crypto');
const { WorkloadModuleBase } = require('@hyperledger/caliper-core');

class Workload extends WorkloadModuleBase {
    async submitTransaction() {
        const { colors } = this.roundArguments;
        await this.sutAdapter.sendRequests({
            contractId: 'basic',
            contractFunction: 'CreateAsset',
            contractArguments: [randomUUID(), colors[Math.floor(Math.random() * colors.length)], '5', 'Ada', '300'],
        });
    }
}

module.exports.createWorkloadModule = () => new Workload();
