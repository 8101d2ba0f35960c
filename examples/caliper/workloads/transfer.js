// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Creates assets before the round and deletes them after it. In the round, it reads a random asset and then gives it
// to another owner, so some transfers conflict.
'use strict';

const { WorkloadModuleBase } = require('@hyperledger/caliper-core');

const request = (contractFunction, ...contractArguments) => (
    { contractId: 'basic', contractFunction, contractArguments });

class Workload extends WorkloadModuleBase {
    async initializeWorkloadModule(...settings) {
        await super.initializeWorkloadModule(...settings);
        this.ids = Array.from({ length: this.roundArguments.assets }, (_, i) => `asset${this.workerIndex}_${i}`);
        await this.sutAdapter.sendRequests(this.ids.map((id) => request('CreateAsset', id, 'blue', '5', 'Ada', '300')));
    }

    async submitTransaction() {
        const id = this.ids[Math.floor(Math.random() * this.ids.length)];
        const read = await this.sutAdapter.sendRequests({ ...request('ReadAsset', id), readOnly: true });
        if (read.IsCommitted()) {
            const owner = JSON.parse(Buffer.from(read.GetResult())).Owner;
            await this.sutAdapter.sendRequests(request('TransferAsset', id, owner === 'Ada' ? 'Max' : 'Ada'));
        }
    }

    async cleanupWorkloadModule() {
        await this.sutAdapter.sendRequests(this.ids.map((id) => request('DeleteAsset', id)));
    }
}

module.exports.createWorkloadModule = () => new Workload();
