// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// Calls every part of the stub. A function that the built-in chaincode `key-value` has too does the same here, so the
// tests and `bench chaincode` can compare the two.
'use strict';

const { Contract } = require('fabric-contract-api');
const { KeyEndorsementPolicy } = require('fabric-shim');

async function drain(iterator) {
    const results = [];
    for (let next = await iterator.next(); !next.done; next = await iterator.next()) {
        results.push(next.value);
    }
    await iterator.close();
    return results;
}

// Returns "RESULTS BYTES". Of a collection, the shim returns the iterator within an object.
async function count(query) {
    const found = await query;
    const results = await drain(found.iterator ?? found);
    return `${results.length} ${results.reduce((sum, result) => sum + result.value.length, 0)}`;
}

async function countPage(query) {
    return `${await count(query)} ${(await query).metadata.bookmark}`;
}

function transientValue(ctx) {
    const transient = ctx.stub.getTransient();
    return transient.get([...transient.keys()].sort()[0]);
}

function encodePolicy(mspIds) {
    const policy = new KeyEndorsementPolicy();
    policy.addOrgs('PEER', ...mspIds.split(',').sort());
    return policy.getPolicy();
}

function describePolicy(bytes) {
    return bytes?.length ? new KeyEndorsementPolicy(bytes).listOrgs().join(',') : '';
}

let calls = 0;

class KeyValue extends Contract {
    async Noop() {}

    async Put(ctx, key, value) {
        await ctx.stub.putState(key, Buffer.from(value));
    }

    async PutT(ctx, key) {
        await ctx.stub.putState(key, transientValue(ctx));
    }

    async Get(ctx, key) {
        return (await ctx.stub.getState(key)).toString();
    }

    async GetPut(ctx, read, written, value) {
        await ctx.stub.getState(read);
        await this.Put(ctx, written, value);
    }

    async Del(ctx, key) {
        await ctx.stub.deleteState(key);
    }

    async Fill(ctx, first, number) {
        for (let i = Number(first); i < Number(first) + Number(number); i++) {
            const ID = `k${String(i).padStart(6, '0')}`;
            const document = { AppraisedValue: i % 10, Color: 'blue', ID, Owner: `o${Math.floor(i / 10)}`, Size: i % 10 };
            await this.Put(ctx, ID, JSON.stringify(document));
        }
    }

    async Range(ctx, start, end) {
        return count(ctx.stub.getStateByRange(start, end));
    }

    async RangePut(ctx, start, end, key) {
        await this.Put(ctx, key, await this.Range(ctx, start, end));
    }

    async RangePage(ctx, start, end, size, bookmark) {
        return countPage(ctx.stub.getStateByRangeWithPagination(start, end, Number(size), bookmark));
    }

    async Query(ctx, query) {
        return count(ctx.stub.getQueryResult(query));
    }

    async QueryPage(ctx, query, size, bookmark) {
        return countPage(ctx.stub.getQueryResultWithPagination(query, Number(size), bookmark));
    }

    async SetEP(ctx, key, mspIds) {
        await ctx.stub.setStateValidationParameter(key, encodePolicy(mspIds));
    }

    async PutPrivate(ctx, collection, key) {
        await ctx.stub.putPrivateData(collection, key, transientValue(ctx));
    }

    async GetPrivate(ctx, collection, key) {
        return (await ctx.stub.getPrivateData(collection, key)).toString();
    }

    async GetPrivateHash(ctx, collection, key) {
        return (await ctx.stub.getPrivateDataHash(collection, key)).toString('hex');
    }

    async DelPrivate(ctx, collection, key) {
        await ctx.stub.deletePrivateData(collection, key);
    }

    async PurgePrivate(ctx, collection, key) {
        await ctx.stub.purgePrivateData(collection, key);
    }

    async RangePrivate(ctx, collection, start, end) {
        return count(ctx.stub.getPrivateDataByRange(collection, start, end));
    }

    async SetPrivateEP(ctx, collection, key, mspIds) {
        await ctx.stub.setPrivateDataValidationParameter(collection, key, encodePolicy(mspIds));
    }

    async Call(ctx) {
        const [chaincode, ...args] = ctx.stub.getFunctionAndParameters().params;
        const response = await ctx.stub.invokeChaincode(chaincode, args);
        if (response.status >= 400) {
            throw new Error(response.message);
        }
        return response.payload.toString();
    }

    // The built-in chaincode does not have the following functions.

    async Endorsers(ctx, key, collection) {
        return describePolicy(await (collection ? ctx.stub.getPrivateDataValidationParameter(collection, key)
            : ctx.stub.getStateValidationParameter(key)));
    }

    // Takes the first results of a range, stores the last key of these, and reads no further.
    async FirstPut(ctx, start, end, number, key) {
        const iterator = await ctx.stub.getStateByRange(start, end);
        let last;
        for (let i = 0; i < Number(number); i++) {
            last = await iterator.next();
        }
        await iterator.close();
        await this.Put(ctx, key, last.value.key);
    }

    // A common mistake: it does not await its writes, so all but the first reach the peer after its response.
    async Forget(ctx) {
        ctx.stub.getFunctionAndParameters().params.forEach((key) => this.Put(ctx, key, 'written').catch(() => {}));
    }

    async History(ctx, key) {
        return (await drain(await ctx.stub.getHistoryForKey(key))).map((write) => ({
            txId: write.txId, value: write.value.toString(), isDelete: write.isDelete, seconds: write.timestamp.seconds,
        }));
    }

    async Proposal(ctx) {
        const proposal = ctx.stub.getSignedProposal();
        return {
            txId: ctx.stub.getTxID(),
            channel: ctx.stub.getChannelID(),
            nonce: Buffer.from(proposal.proposal.header.signatureHeader.nonce).toString('hex'),
            signatureBytes: proposal.signature.length,
            client: ctx.clientIdentity.getID(),
            role: ctx.clientIdentity.getAttributeValue('role'),
            peer: ctx.stub.getMspID(),
        };
    }

    // Returns how often this process has been asked so.
    async Count() {
        return ++calls;
    }
}

module.exports.contracts = [KeyValue];
