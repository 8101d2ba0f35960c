// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Creates an asset with each transaction.
'use strict';

const { WorkloadModuleBase } = require('@hyperledger/caliper-core');

class Workload extends WorkloadModuleBase {
    count = 0;

    async submitTransaction() {
        const id = `asset${this.roundIndex}_${this.workerIndex}_${this.count++}`;
        await this.sutAdapter.sendRequests({
            contractId: 'basic',
            contractFunction: 'CreateAsset',
            contractArguments: [id, 'blue', '5', 'Tomoko', '300'],
            readOnly: false,
        });
    }
}

module.exports.createWorkloadModule = () => new Workload();
