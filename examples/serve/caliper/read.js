// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Reads the 300 assets that create.js has made in the round before.
'use strict';

const { WorkloadModuleBase } = require('@hyperledger/caliper-core');

class Workload extends WorkloadModuleBase {
    count = 0;

    async submitTransaction() {
        const id = `asset${this.roundIndex - 1}_${this.workerIndex}_${this.count++ % 300}`;
        await this.sutAdapter.sendRequests({
            contractId: 'basic',
            contractFunction: 'ReadAsset',
            contractArguments: [id],
            readOnly: true,
        });
    }
}

module.exports.createWorkloadModule = () => new Workload();
