// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// One Caliper worker: runs workload modules in lock step with the simulation. The build embeds this file in the
// library, and ModuleWorkers starts it.
//
// Both sides write one JSON object per line. The simulator sends an event with the simulated time `now` [ns]; the
// worker answers once Node.js has nothing left to do. Bytes are in base64.
//
//     events   start, initialize, submit, results, timer, cleanup (see `handlers`)
//     answer   batches   the calls of sendRequests since the event
//              wake      when the next timer is due [ns]
//              isDone    initialize or cleanup has ended
//              workspace the run's own copy of it, if this worker has made one
//              printed, warning, error
//     both     shared    JSON text of what all workers agree on; in an answer only if it has changed
//
// Source of the interfaces: Hyperledger Caliper 0.6.0, caliper-core (caliper-worker.js, connector-base.js,
// transaction-status.js) and caliper-fabric (PeerGateway.js, v2/FabricGateway.js, ConnectorConfiguration.js,
// IdentityManager.js).
// Left out: key pairs and signatures from `crypto` are really random.
'use strict';

(() => {
    const crypto = require('crypto');
    const EventEmitter = require('events');
    const fs = require('fs');
    const Module = require('module');
    const path = require('path');
    const timers = require('timers');
    const timerPromises = require('timers/promises');
    const util = require('util');

    const SIMULATOR = 0; // standard input is a socket
    const NS_PER_MS = 1e6;
    const { parse, stringify } = JSON;
    const { readSync, writeSync } = fs;
    const keepAlive = setImmediate;

    let setup; // the event start
    let now = 0;
    let answer = {};
    let sharedText = '';
    let shared = {
        workspace: undefined, // the folder in which the modules run
        mainContract: undefined, // the ID that stands for fabric.chaincode
        identities: [], // the MSP and name of each invoker so far, without a network file
    };

    function share(changes) {
        answer.shared = sharedText = stringify(Object.assign(shared, changes));
    }

    // Simulated time

    const pendingTimers = []; // by due time, and then by age
    let timerCount = 0;

    class Timeout {
        constructor(callback, delay, values, repeats) {
            if (typeof callback !== 'function') {
                throw new TypeError('The "callback" argument must be of type function');
            }
            const milliseconds = delay >= 1 && delay < 2 ** 31 ? Math.trunc(delay) : 1; // as in Node.js
            Object.assign(this, { callback, values, repeats, delay: milliseconds * NS_PER_MS, id: ++timerCount });
            this.refresh();
        }

        refresh() {
            this.close();
            this.due = now + this.delay;
            let place = pendingTimers.length;
            while (place > 0 && pendingTimers[place - 1].due > this.due) {
                --place;
            }
            pendingTimers.splice(place, 0, this);
            return this;
        }

        close() {
            const place = pendingTimers.indexOf(this);
            if (place >= 0) {
                pendingTimers.splice(place, 1);
            }
            return this;
        }

        ref() { return this; }
        unref() { return this; }
        hasRef() { return true; }
        [Symbol.toPrimitive]() { return this.id; }
    }

    const sleep = (delay, value) => new Promise((resolve) => new Timeout(resolve, delay, [value], false));
    const clock = (time = now) => setup.epoch * 1000 + Math.floor(time / NS_PER_MS);

    function simulateTime() {
        const clear = (timer) => void pendingTimers.find((own) => own.id === Number(timer))?.close();
        const functions = {
            setTimeout: (callback, delay, ...values) => new Timeout(callback, delay, values, false),
            setInterval: (callback, delay, ...values) => new Timeout(callback, delay, values, true),
            clearTimeout: clear,
            clearInterval: clear,
        };
        functions.setTimeout[util.promisify.custom] = sleep;
        Object.assign(globalThis, functions);
        Object.assign(timers, functions);
        timerPromises.setTimeout = sleep;
        timerPromises.scheduler.wait = (delay) => sleep(delay);
        timerPromises.setInterval = async function* (delay, value) {
            for (;;) {
                yield await sleep(delay, value);
            }
        };

        const RealDate = Date;
        RealDate.now = () => clock();
        globalThis.Date = RealDate.prototype.constructor = new Proxy(RealDate, {
            apply: () => new RealDate(clock()).toString(),
            construct: (target, values, kind) => Reflect.construct(target, values.length ? values : [clock()], kind),
        });
        performance.now = () => now / NS_PER_MS;
        Object.defineProperty(performance, 'timeOrigin', { value: clock(0) });
        process.uptime = () => now / 1e9;
        process.hrtime = ([seconds, nanoseconds] = [0, 0]) => {
            const passed = now - seconds * 1e9 - nanoseconds;
            return [Math.floor(passed / 1e9), passed % 1e9];
        };
        process.hrtime.bigint = () => BigInt(now);
        process.env.TZ = 'UTC';
    }

    // Seeded random numbers: the key stream of AES in counter mode

    function seedRandomness() {
        const key = crypto.createHash('sha256').update(stringify(setup.seed)).digest();
        const stream = crypto.createCipheriv('aes-256-ctr', key, Buffer.alloc(16));
        let pool = Buffer.alloc(0);
        let used = 0;
        const draw = (size) => stream.update(Buffer.alloc(size));
        const random = () => {
            if (used === pool.length) {
                [pool, used] = [draw(4096), 0];
            }
            used += 8;
            return ((pool.readUInt32BE(used - 8) >>> 11) * 2 ** 32 + pool.readUInt32BE(used - 4)) / 2 ** 53;
        };
        const fill = (target, offset = 0, size = undefined) => {
            const unit = target.BYTES_PER_ELEMENT ?? 1;
            const all = Buffer.from(target.buffer ?? target, target.byteOffset ?? 0, target.byteLength);
            const part = all.subarray(offset * unit, size === undefined ? undefined : (offset + size) * unit);
            draw(part.length).copy(part);
            return target;
        };
        const integer = (...bounds) => {
            const [least, above] = bounds.length > 1 ? bounds : [0, ...bounds];
            return least + Math.floor(random() * (above - least));
        };
        const uuid = () => {
            const bytes = draw(16); // RFC 4122, version 4
            bytes[6] = (bytes[6] & 0x0f) | 0x40;
            bytes[8] = (bytes[8] & 0x3f) | 0x80;
            return bytes.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
        };
        const withCallback = (make) => (...values) => (typeof values.at(-1) === 'function'
            ? process.nextTick(values.pop(), null, make(...values)) : make(...values));

        Math.random = random;
        Object.assign(crypto, {
            randomBytes: withCallback(draw),
            pseudoRandomBytes: withCallback(draw),
            randomFill: withCallback(fill),
            randomFillSync: fill,
            randomInt: withCallback(integer),
            randomUUID: uuid,
        });
        Object.assign(crypto.webcrypto, { getRandomValues: (target) => fill(target), randomUUID: uuid });
        // Modules put it into keys. No real process has such a number.
        Object.defineProperty(process, 'pid', { value: 5000000 + setup.process });
    }

    // Output and errors

    function print(text) {
        answer.printed = (answer.printed ?? '') + text;
    }

    function captureOutput() {
        for (const name of ['stdout', 'stderr']) {
            const stream = new (require('stream').Writable)({
                write(chunk, encoding, done) {
                    print(chunk.toString());
                    done();
                },
            });
            Object.defineProperty(process, name, { value: stream });
        }
    }

    function getLogger(name) {
        const at = (level) => (...values) => print(`${level} [${name}] ${util.format(...values)}\n`);
        return { debug() {}, info: at('info'), warn: at('warn'), error: at('error') };
    }

    /** An error on one line, with the stack frames of the user's code. */
    function describe(error) {
        const text = typeof error?.stack === 'string' ? error.stack : `it threw ${util.inspect(error)}`;
        const lines = text.split('\n').map((line) => line.trim());
        const isInternal = (line) => /^\^*$|^- |^Require stack:$|^at .*(\[eval\]|node:|<anonymous>\)$)/.test(line);
        return lines.filter((line) => !isInternal(line)).join(' | ');
    }

    function fail(error) {
        answer.error ??= describe(error);
    }

    // What modules require from @hyperledger/caliper-core

    class TxStatus {
        constructor(id) {
            this.status = {
                id, status: 'created', time_create: clock(), time_final: 0, result: null, verified: false, flags: 0,
                error_messages: [], custom_data: new Map(),
            };
        }

        GetID() { return this.status.id; }
        SetID(id) { this.status.id = id; }
        GetStatus() { return this.status.status; }
        IsCommitted() { return this.status.status === 'success'; }
        SetStatusSuccess(time) { Object.assign(this.status, { status: 'success', time_final: time || clock() }); }
        SetStatusFail() { Object.assign(this.status, { status: 'failed', time_final: clock() }); }
        GetTimeCreate() { return this.status.time_create; }
        SetTimeCreate(time) { this.status.time_create = time; }
        GetTimeFinal() { return this.status.time_final; }
        IsVerified() { return this.status.verified; }
        SetVerification(isVerified) { this.status.verified = isVerified; }
        GetFlag() { return this.status.flags; }
        SetFlag(flag) { this.status.flags = flag; }
        GetErrMsg() { return this.status.error_messages; }
        SetErrMsg(index, message) { this.status.error_messages[index] = message; }
        GetResult() { return this.status.result; }
        SetResult(result) { this.status.result = result; }
        Get(key) { return this.status.custom_data.get(key); }
        Set(key, value) { this.status.custom_data.set(key, value); }
        GetCustomData() { return this.status.custom_data; }
        Marshal() { return this.status; }
    }

    class WorkloadModuleInterface {
        async initializeWorkloadModule() { throw new Error('the module does not implement initializeWorkloadModule'); }
        async submitTransaction() { throw new Error('the module does not implement submitTransaction'); }
        async cleanupWorkloadModule() { throw new Error('the module does not implement cleanupWorkloadModule'); }
    }

    class WorkloadModuleBase extends WorkloadModuleInterface {
        constructor() {
            super();
            Object.assign(this, { workerIndex: -1, totalWorkers: -1, roundIndex: -1 });
        }

        async initializeWorkloadModule(workerIndex, totalWorkers, roundIndex, roundArguments, sutAdapter, sutContext) {
            Object.assign(this, { workerIndex, totalWorkers, roundIndex, roundArguments, sutAdapter, sutContext });
        }

        async cleanupWorkloadModule() {}
    }

    /** ConfigUtil without the package: it has neither Caliper's defaults nor a parser for caliper.yaml. */
    function makeSettings() {
        const memory = new Map();
        const file = path.join(shared.workspace, 'caliper.yaml');
        const isInFile = (name) => fs.existsSync(file) && fs.readFileSync(file).includes(`${name.split('-').at(-1)}:`);
        return {
            set: (name, value) => void memory.set(name, value),
            get(name, otherwise) {
                const value = memory.get(name) ?? toValue(process.env[name.toUpperCase().replaceAll('-', '_')]);
                if (value === undefined && isInFile(name)) {
                    throw new Error(
                        `reading ${name} from caliper.yaml needs @hyperledger/caliper-core in the workspace`);
                }
                return value ?? otherwise;
            },
        };
    }

    /** Provides the common parts of caliper-core, and takes all others from the installed package. */
    function provideCaliper() {
        const CORE = '@hyperledger/caliper-core';
        const load = Module._load;
        const parent = { paths: Module._nodeModulePaths(shared.workspace), children: [] };
        const installed = (what) => {
            try {
                return load(CORE, parent, false);
            } catch (error) {
                throw error.code === 'MODULE_NOT_FOUND' ? new Error(`${what} needs ${CORE} in the workspace`) : error;
            }
        };
        const orInstalled = (own, name) => new Proxy(own, {
            get(target, key) {
                if (key in target || typeof key === 'symbol' || ['then', '__esModule', 'default'].includes(key)) {
                    return target[key];
                }
                return name ? installed(`${name}.${key}`)[name][key] : installed(key)[key];
            },
        });
        const CaliperUtils = orInstalled({
            sleep: (delay) => sleep(delay),
            getLogger,
            log: (...values) => console.log(...values),
            resolvePath: (file, root) => path.resolve(root || shared.workspace, file),
            checkDefined: (value) => value !== undefined && value !== null,
            checkProperty: (object, name) => Object.hasOwn(object, name) && CaliperUtils.checkDefined(object[name]),
            millisToSeconds: (value) => value / 1000,
        }, 'CaliperUtils');
        const isInstalled = parent.paths.some((folder) => fs.existsSync(path.join(folder, CORE)));
        const ConfigUtil = orInstalled(isInstalled ? {} : makeSettings(), 'ConfigUtil');
        const core = orInstalled({ CaliperUtils, ConfigUtil, TxStatus, WorkloadModuleBase, WorkloadModuleInterface });
        const files = new Map([
            ['', core], ['/index', core], ['/lib/common/utils/caliper-utils', CaliperUtils],
            ['/lib/common/core/transaction-status', TxStatus],
            ['/lib/worker/workload/workloadModuleBase', WorkloadModuleBase],
            ['/lib/worker/workload/workloadModuleInterface', WorkloadModuleInterface],
        ]);
        Module._load = function (name, ...others) {
            const own = name.startsWith(CORE) && files.get(name.slice(CORE.length).replace(/\.js$/, ''));
            return own || load.call(this, name, ...others);
        };
    }

    // The connector

    let turn = 0;
    let roundMsp; // of requests that name no invoker, if the round has an organization
    let invokers; // those of the network file, by alias, each with the clients that stand for it

    const defaultMsp = () => (setup.invokers[0] ?? setup.clients[0]).msp;
    const toAlias = (msp, name) => (!msp || msp === defaultMsp() ? name : `_${msp}_${name}`);

    function listInvokers() {
        const all = setup.invokers.map((invoker) => ({ ...invoker, own: [], others: [] }));
        for (const client of setup.clients) {
            all[client.invoker]?.[client.worker === setup.worker ? 'own' : 'others'].push(client);
        }
        return new Map(all.map(({ msp, name, own, others }) => [
            toAlias(msp, name), { msp, clients: own.length > 0 ? own : others },
        ]));
    }

    /** The alias of an identity of the network file. The default is the first one of the MSP. */
    function findAlias(msp, name) {
        const wanted = name || setup.invokers.find((invoker) => invoker.msp === (msp || defaultMsp()))?.name;
        return wanted && toAlias(msp, wanted);
    }

    /** Without a network file, the n-th name that any worker uses in an MSP stands for its n-th identity. */
    function findUnlistedClient(msp, name, own) {
        if (name && !shared.identities.some((seen) => seen.msp === msp && seen.name === name)) {
            share({ identities: [...shared.identities, { msp, name }] });
        }
        const ofMsp = (some) => some.filter((one) => one.msp === msp);
        const place = name ? ofMsp(shared.identities).findIndex((seen) => seen.name === name) : 0;
        const identity = [...new Set(ofMsp(setup.clients).map((client) => client.name))][place];
        const hasIt = (client) => client.msp === msp && client.name === identity;
        return own.find(hasIt) ?? setup.clients.find(hasIt);
    }

    /** The client that has the identity of a request. */
    function findClient({ invokerMspId, invokerIdentity }) {
        const named = invokerMspId || (invokerIdentity ? undefined : roundMsp);
        const own = () => setup.clients.filter((client) => client.worker === setup.worker);
        const inTurn = (clients) => clients[turn++ % clients.length];
        if (!named && !invokerIdentity && invokers.size < 2) {
            return inTurn(own());
        }
        const msp = named || defaultMsp();
        let client;
        if (invokers.size > 0) {
            const invoker = invokers.get(findAlias(msp, invokerIdentity));
            if (!invoker) {
                const name = invokerIdentity ? `${invokerIdentity} ` : '';
                throw new Error(`the network file has no identity ${name}in ${msp}`);
            }
            client = inTurn(invoker.clients);
        } else {
            const aliased = setup.organizations.find((one) => invokerIdentity?.startsWith(`_${one.msp}_`))?.msp;
            client = aliased ? findUnlistedClient(aliased, invokerIdentity.slice(aliased.length + 2), own())
                : findUnlistedClient(msp, invokerIdentity, own());
        }
        if (!client) {
            throw new Error(`no client is left for ${invokerIdentity ?? 'an invoker'} in ${msp}: name Caliper's `
                + 'network file in workload.network, or add to workload.gateways, clients and identities');
        }
        return client;
    }

    /** The simulated channel and chaincode of a request. */
    function findContract({ contractId, channel }, client) {
        const { chaincodes, channels, contracts, namedChannels } = setup;
        let id = contractId;
        if (contracts.length > 0) {
            const contract = contracts.find(
                (own) => (channel ? own.channel === channel && own.id === id : own.alias === id));
            if (!contract) {
                throw new Error(`the network file has no contract ${id}${channel ? ` on the channel ${channel}` : ''}`);
            }
            ({ channel, id } = contract);
        }
        let simulated = channel ?? client.channel;
        if (!channels.includes(simulated)) {
            const isOnlyOne = namedChannels.length === 0 && channels.length === 1;
            simulated = channels[isOnlyOne ? 0 : namedChannels.indexOf(channel)];
        }
        if (!simulated) {
            throw new Error(`the channel ${channel} is not simulated, only ${channels.join(', ')}`);
        }
        if (id === 'qscc' || chaincodes.indexOf(id) > 0) {
            return { channel: simulated, chaincode: id };
        }
        if (!shared.mainContract) {
            const isListed = setup.isNamed && contracts.some((own) => own.id === chaincodes[0]);
            share({ mainContract: isListed ? chaincodes[0] : id });
        }
        if (id !== shared.mainContract) {
            throw new Error(`the contract ${id} has no chaincode, because fabric.chaincode already stands for `
                + `${shared.mainContract}: add it to fabric.chaincodes`);
        }
        return { channel: simulated, chaincode: chaincodes[0] };
    }

    /** The MSPs that a request names as endorsers. A peer, such as peer0.org1.example.com, stands for its MSP. */
    function findEndorsers({ targetPeers, targetOrganizations }) {
        const known = (name, organization) => {
            if (!organization) {
                throw new Error(`${name} belongs to none of ${setup.organizations.map((own) => own.msp).join(', ')}`);
            }
            return organization.msp;
        };
        const ofPeer = (peer) => known(peer, setup.organizations.find(
            (own) => `${peer.toLowerCase().replace(/:\d+$/, '')}.`.includes(`.${own.name.toLowerCase()}.`)));
        const ofMsp = (msp) => known(msp, setup.organizations.find((own) => own.msp === msp));
        const list = (names) => (Array.isArray(names) ? names : []);
        return [...new Set(targetPeers ? list(targetPeers).map(ofPeer) : list(targetOrganizations).map(ofMsp))];
    }

    const ignoredFields = new Set(); // of requests, so far

    /** A request without the fields that Caliper's connector would not read. The log names each of these once. */
    function withoutIgnoredFields(request) {
        const queryTargets = setup.hasDirectClients ? [] : ['targetOrganizations'];
        const read = new Set([
            'channel', 'contractId', 'contractFunction', 'contractArguments', 'transientMap', 'readOnly',
            'invokerMspId', 'invokerIdentity',
            ...(request.readOnly ? queryTargets : ['targetPeers', 'targetOrganizations']),
        ]);
        for (const [field, value] of Object.entries(request)) {
            if (!read.has(field) && value !== undefined && !ignoredFields.has(field)) {
                ignoredFields.add(field);
                getLogger('connector').warn('the field %s of %s has no effect', field, request.contractFunction);
            }
        }
        return Object.fromEntries([...read].map((field) => [field, request[field]]));
    }

    function encode(given) {
        for (const field of ['contractId', 'contractFunction']) {
            if (!given?.[field]) {
                throw new Error(`the request has no ${field}`);
            }
        }
        const request = withoutIgnoredFields(given);
        const base64 = (value) => Buffer.from(value instanceof Uint8Array ? value : String(value)).toString('base64');
        const client = findClient(request);
        return {
            client: client.number,
            ...findContract(request, client),
            function: Buffer.from(String(request.contractFunction)).toString(), // without lone surrogates
            arguments: Array.from(request.contractArguments ?? [], base64),
            isReadOnly: Boolean(request.readOnly),
            transient: Object.entries(request.transientMap ?? {}).map((entry) => entry.map(base64)),
            endorsers: findEndorsers(request),
        };
    }

    function toStatus(request, created, result) {
        const status = new TxStatus(result.id);
        Object.assign(status.status, {
            status: result.isSuccess ? 'success' : 'failed',
            time_create: created,
            time_final: clock(result.ended),
            result: result.isSuccess ? Buffer.from(result.payload, 'base64') : '',
            verified: true,
        });
        status.Set('request_type', request.isReadOnly ? 'query' : 'transaction');
        if (!result.isSuccess) {
            getLogger('connector').error('%s failed: %s', request.function, `${result.code} ${result.error}`.trim());
        }
        return status;
    }

    /** An object whose other members in Caliper are errors, instead of being undefined. */
    function withoutMembers(name, absent, own) {
        for (const member of absent) {
            Object.defineProperty(own, member, {
                get() { throw new Error(`the simulated Caliper has no ${name}.${member}`); },
            });
        }
        return own;
    }

    function needNetworkFile(member) {
        if (invokers.size === 0) {
            throw new Error(`sutAdapter.${member} needs Caliper's network file, in workload.network`);
        }
    }

    function makeConfiguration() {
        needNetworkFile('connectorConfiguration');
        const absent = [
            'getWallet', 'getWalletFacade', 'getAdminAliasNamesForOrganization',
            'getConnectionProfileDefinitionForOrganization', 'getEndorsingPeersInChannelByOrganizationMap',
        ];
        return withoutMembers('connectorConfiguration', absent, {
            isMutualTLS: () => setup.hasMutualTls,
            getOrganizations: () => [...new Set(setup.invokers.map((invoker) => invoker.msp))],
            getAllChannelNames: () => [...setup.namedChannels],
            getContractDefinitionsForChannelName: (name) => setup.contracts
                .filter(({ channel }) => channel === name).map(({ id, alias }) => ({ id, contractID: alias })),
            getContractDetailsForContractId(contractId) {
                const contract = setup.contracts.find(({ alias }) => alias === contractId);
                return contract && { channel: contract.channel, id: contract.id };
            },
            getAliasNameForOrganizationAndIdentityName: findAlias,
            getAliasNamesForOrganization: async (msp) => [...invokers.keys()]
                .filter((alias) => invokers.get(alias).msp === (msp || defaultMsp())),
        });
    }

    /** The SDK's gateway of each identity, by alias. It only tells the identity. */
    function makeGateways() {
        needNetworkFile('gatewayInstanceByIdentity');
        const served = [...invokers].filter(([, { clients }]) => clients.length > 0);
        return new Map(served.map(([alias, { msp, clients: [{ certificate }] }]) => {
            const credentials = withoutMembers('credentials', ['privateKey'], { certificate });
            const identity = { type: 'X.509', mspId: msp, credentials }; // as in fabric-network
            const getIdentity = () => (
                setup.hasDirectClients ? identity : { mspId: msp, credentials: Buffer.from(certificate) });
            return [alias, withoutMembers('gateway', ['getNetwork'], { identity, getIdentity })];
        }));
    }

    const pendingBatches = new Map(); // by number
    let batchCount = 0;

    class Connector extends EventEmitter {
        #configuration;
        #gateways;
        bcType = 'fabric';
        get connectorConfiguration() { return this.#configuration ??= makeConfiguration(); }
        get gatewayInstanceByIdentity() { return this.#gateways ??= makeGateways(); }
        get workerIndex() { return setup.worker; }
        getType() { return 'fabric'; }
        getWorkerIndex() { return setup.worker; }

        async sendRequests(given) {
            const requests = (Array.isArray(given) ? given : [given]).map(encode);
            if (requests.length === 0) {
                return [];
            }
            const created = clock();
            const batch = {};
            batch.ended = new Promise((resolve) => { batch.resolve = resolve; });
            pendingBatches.set(++batchCount, batch);
            (answer.batches ??= []).push({ number: batchCount, requests });
            this.emit('txsSubmitted', requests.length);
            const statuses = (await batch.ended).map((result, index) => toStatus(requests[index], created, result));
            const results = Array.isArray(given) ? statuses : statuses[0];
            this.emit('txsFinished', results);
            return results;
        }
    }

    // The worker

    const connector = withoutMembers('sutAdapter', ['contractInstancesByIdentity'], new Connector());
    let workload;
    let isAwaited = false; // the simulator waits for initialize or cleanup to end

    /**
     * Gives the run a workspace of its own, so that the files that modules write reach neither the inputs nor other
     * runs. Its path is that of the original, below setup.scratch. The files that the results keep are copied from
     * there, and the others from the original, all with the time 0. Packages, hidden folders, results, what is outside
     * the workspace and what exceeds the limits are links to the original.
     *
     * @param stored the workspace in the results
     * @return undefined if `stored` is an original
     */
    function copyWorkspace(stored) {
        if (!fs.existsSync(path.join(stored, '.origin.json'))) {
            return undefined;
        }
        const { origin, files } = parse(fs.readFileSync(path.join(stored, '.origin.json')));
        const original = path.resolve(fs.realpathSync(stored), origin);
        const base = fs.existsSync(original) ? original : path.resolve(stored);
        const inScratch = (file) => path.join(setup.scratch, file);
        const isInside = (file) => `${file}/`.startsWith(path.join(base, '/'));
        const isThere = (file) => fs.lstatSync(inScratch(file), { throwIfNoEntry: false });
        const link = (file, target = file) => isThere(file) || fs.symlinkSync(target, inScratch(file));
        const copy = (from, file) => {
            fs.copyFileSync(from, inScratch(file), fs.constants.COPYFILE_FICLONE);
            fs.utimesSync(inScratch(file), 0, 0);
        };
        const list = (folder) => {
            try {
                return fs.readdirSync(folder).sort().map((name) => path.join(folder, name));
            } catch {
                return []; // it is gone, or not ours to read
            }
        };
        const used = new Set([base]); // the folders with stored files, and those between them and the workspace
        fs.mkdirSync(inScratch(base), { recursive: true });
        for (const name of files) {
            const file = path.resolve(base, name);
            fs.mkdirSync(inScratch(path.dirname(file)), { recursive: true });
            copy(path.join(stored, name), file);
            for (let part = path.dirname(name); part !== path.dirname(part); part = path.dirname(part)) {
                used.add(path.resolve(base, part));
            }
        }

        const left = { entries: 10_000, bytes: 100e6 }; // about a second of copying
        const folders = new Set([...used].filter(isInside)); // grows while it is walked, so upper ones come first
        const isShared = (folder) => /^\.|^node_modules$/.test(path.basename(folder))
            || ['manifest.json', 'scenario.yaml'].every((name) => fs.existsSync(path.join(folder, name)));
        const take = (file) => {
            const status = fs.lstatSync(file);
            if (status.isSymbolicLink() && isInside(fs.realpathSync(file))) {
                link(file, inScratch(fs.realpathSync(file)));
            } else if (status.isDirectory() && !isShared(file)) {
                fs.mkdirSync(inScratch(file));
                folders.add(file);
            } else if (status.isFile() && status.size <= left.bytes) {
                left.bytes -= status.size;
                copy(file, file);
            }
        };
        for (const folder of folders) {
            for (const file of list(folder).filter((own) => !isThere(own))) {
                try {
                    if (--left.entries >= 0) {
                        take(file);
                    }
                } catch {
                    // It is gone, or not ours to read.
                }
                link(file);
            }
        }
        const outside = [...used, path.dirname(base)].filter((folder) => !isInside(folder));
        const packages = Module._nodeModulePaths(base).filter((folder) => fs.existsSync(folder));
        [...outside.flatMap(list), ...packages].forEach((file) => link(file));
        return inScratch(base);
    }

    function createModule(name) {
        const requireHere = Module.createRequire(path.join(shared.workspace, 'index.js'));
        const file = path.resolve(shared.workspace, name);
        const exported = requireHere(fs.existsSync(file) || fs.existsSync(`${file}.js`) ? file : name);
        if (typeof exported.createWorkloadModule !== 'function') {
            throw new Error('it does not export the function createWorkloadModule');
        }
        return exported.createWorkloadModule();
    }

    /** An argument of a round: a text that is valid JSON stands for that value. */
    function toValue(text) {
        try {
            return parse(text);
        } catch {
            return text;
        }
    }

    /** Runs a step that the simulator waits for, and then waits for the requests that the step has not awaited. */
    async function runStep(step) {
        isAwaited = true;
        await step();
        await Promise.all([...pendingBatches.values()].map((batch) => batch.ended));
        isAwaited = false;
        answer.isDone = true;
    }

    const handlers = {
        start(event) {
            setup = event;
            invokers = listInvokers();
            if (!shared.workspace) {
                answer.workspace = copyWorkspace(setup.workspace);
                share({ workspace: answer.workspace ?? setup.workspace });
            }
            process.title = `iot-ledger: Caliper worker ${setup.worker}`;
            process.chdir(shared.workspace);
            process.env.CALIPER_WORKSPACE = shared.workspace;
            process.env.CALIPER_LOGGING_TARGETS_FILE_ENABLED = 'false';
            process.exit = (code = 0) => {
                fail(new Error(`it called process.exit(${code})`));
                sendAnswer();
                process.reallyExit(1);
            };
            captureOutput();
            simulateTime();
            seedRandomness();
            provideCaliper();
            Module.syncBuiltinESMExports();
        },

        initialize: (event) => runStep(() => {
            const values = Object.entries(event.arguments).map(([name, text]) => [name, toValue(text)]);
            roundMsp = setup.organizations.find(({ name, msp }) => [name, msp].includes(event.organization))?.msp;
            workload = createModule(event.module);
            return workload.initializeWorkloadModule(setup.worker, setup.workers, event.round,
                Object.fromEntries(values), connector, { clientIndex: setup.worker });
        }),

        submit: () => workload.submitTransaction(),

        results({ number, results }) {
            pendingBatches.get(number).resolve(results);
            pendingBatches.delete(number);
        },

        timer() {
            const timer = pendingTimers.shift();
            if (timer.repeats) {
                timer.refresh();
            }
            timer.callback(...timer.values);
        },

        cleanup: () => runStep(async () => {
            try {
                await workload.cleanupWorkloadModule();
            } catch (error) {
                answer.warning = describe(error); // Caliper goes on, too
            }
        }),
    };

    let input = Buffer.alloc(1 << 16);

    /** The next event. The simulator sends no other one before the answer. */
    function readEvent() {
        let size = 0;
        while (size === 0 || input[size - 1] !== 0x0a) {
            if (size === input.length) {
                input = Buffer.concat([input], 2 * size);
            }
            const more = readSync(SIMULATOR, input, size, input.length - size, null);
            if (more === 0) {
                process.reallyExit(0);
            }
            size += more;
        }
        return parse(input.toString('utf8', 0, size));
    }

    function sendAnswer() {
        if (isAwaited && pendingTimers.length === 0 && pendingBatches.size === 0) {
            answer.error ??= 'it waits for a promise that nothing can resolve any more';
        }
        answer.wake = pendingTimers[0]?.due;
        for (const field of ['printed', 'warning', 'error']) {
            answer[field] &&= Buffer.from(answer[field]).toString(); // without lone surrogates
        }
        const line = Buffer.from(`${stringify(answer)}\n`);
        for (let sent = 0; sent < line.length;) {
            sent += writeSync(SIMULATOR, line, sent);
        }
        answer = {};
    }

    function handleNextEvent() {
        const event = readEvent();
        now = event.now;
        if (event.shared !== sharedText) {
            shared = parse(sharedText = event.shared);
        }
        keepAlive(() => Promise.resolve(handlers[event.type](event)).catch(fail));
    }

    process.on('uncaughtException', fail);
    process.on('unhandledRejection', fail);
    process.on('beforeExit', () => { // all promises, file operations and immediates have run
        sendAnswer();
        handleNextEvent();
    });
    handleNextEvent();
})();
