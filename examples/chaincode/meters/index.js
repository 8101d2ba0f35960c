// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Electricity meters store their readings. It is an ordinary contract, which a real peer can run too.
// Two of its functions pass any unit test and fail on a network: doc/chaincode.rst shows how.
'use strict';

const { Contract } = require('fabric-contract-api');

async function store(ctx, meter, watts, time) {
    if (!(Number(watts) >= 0)) {
        throw new Error(`expected a power in watts, got '${watts}'`);
    }
    const reading = { meter, watts: Number(watts), time: time.toISOString(), by: ctx.clientIdentity.getMSPID() };
    const bytes = Buffer.from(JSON.stringify(reading));
    await ctx.stub.putState(ctx.stub.createCompositeKey('reading', [meter, ctx.stub.getTxID()]), bytes);
    ctx.stub.setEvent('reading', bytes);
    return reading;
}

class Meters extends Contract {
    // Each reading has a key of its own, and the time of the client's proposal.
    async Record(ctx, meter, watts) {
        return store(ctx, meter, watts, ctx.stub.getDateTimestamp());
    }

    // All meters read and write `total`, which makes it a hot key.
    async RecordAndAdd(ctx, meter, watts) {
        const total = await this.Total(ctx) + Number(watts);
        await ctx.stub.putState('total', Buffer.from(String(total)));
        return this.Record(ctx, meter, watts);
    }

    // Each endorser reads its own clock, so their results differ.
    async RecordNow(ctx, meter, watts) {
        return store(ctx, meter, watts, new Date());
    }

    async Total(ctx) {
        return Number((await ctx.stub.getState('total')).toString());
    }

    async Readings(ctx, meter) {
        const readings = [];
        for await (const { value } of ctx.stub.getStateByPartialCompositeKey('reading', [meter])) {
            readings.push(JSON.parse(value.toString()));
        }
        return readings;
    }
}

module.exports.contracts = [Meters];
