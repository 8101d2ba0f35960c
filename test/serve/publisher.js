// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// MQTT.js: publishes messages at QoS 1 one after the other, and prints how long each PUBACK took [s].
// Usage: node publisher.js PORT CLIENTS MESSAGES PAUSE_MS
'use strict';

const { setTimeout: sleep } = require('node:timers/promises');
const mqtt = require('mqtt');

const [port, clients, messages, pause] = process.argv.slice(2).map(Number);

async function publish(number) {
    const client = await mqtt.connectAsync(`mqtt://127.0.0.1:${port}`, { protocolVersion: 4 + number % 2 });
    for (let sent = 0; sent < messages; sent++) {
        const began = performance.now();
        await client.publishAsync(`js/${number}`, 'x'.repeat(100), { qos: 1 });
        console.log((performance.now() - began) / 1000);
        await sleep(pause);
    }
    await client.endAsync();
}

for (let number = 0; number < clients; number++) {
    publish(number);
}
