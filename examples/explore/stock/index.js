// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Counts the items that kiosks take from a stock. A kiosk repeats a sale whose outcome it does not know.
'use strict';

const { Contract } = require('fabric-contract-api');

class Stock extends Contract {
    // It remembers only the latest sale, unless the environment variable FIXED is true.
    async Sell(ctx, sale) {
        const memory = process.env.FIXED === 'true' ? `sale-${sale}` : 'latest-sale';
        if ((await ctx.stub.getState(memory)).toString() === sale) {
            return;
        }
        const taken = Number((await ctx.stub.getState('taken')).toString());
        await ctx.stub.putState(memory, Buffer.from(sale));
        await ctx.stub.putState('taken', Buffer.from(String(taken + 1)));
    }
}

module.exports.contracts = [Stock];
