# The IoT service platform's paper (section 3.2) has three layers of access control. The channel says which roles
# may read and which may write. The endorsement policy says who has to sign. The contracts allow only the device
# itself to register, answer and deregister. In this scenario, a writer, a reader and an administrator of both
# organisations try each operation, on a device of their own and on the device of client8. doc/platform.rst
# shows the results.
name: fabric-access
question: Which operations does the ledger allow, on a client's own device and on another's?
answer: [success]
seed: 1

network:
  transport: tcp
  topology: { type: star }
  link: { rate: 1Gbps, delay: 1ms }

fabric:
  organizations:
    - name: Org1
      roles: &roles [writer, reader, admin, writer]      # of client1, client3, client5 and client7
      policies: { Writers: "OR('Org1MSP.admin', 'Org1MSP:writer')" }
    - name: Org2
      roles: *roles
      policies: { Writers: "OR('Org2MSP.admin', 'Org2MSP:writer')" }
  acls: { peer/Propose: /Channel/Application/Readers }    # else who may not write may not ask either
  policy: AND('Org1MSP.peer', 'Org2MSP.peer')
  chaincode: iot-service-platform
  BatchTimeout: 200ms

workload:
  clients: 8
  roundPause: 500ms
  operations:
    registerDevice-client8:
      function: device_registry:Register
      arguments: &device
        - '{"id":"${identity:client8}","organizationId":"Org2MSP","name":"device","description":"","lastUpdateTime":"${time}"}'
    registerService-client8:
      function: service_registry:Register
      arguments: &service
        - '{"name":"svc-load","deviceId":"${identity:client8}","organizationId":"Org2MSP","version":2,"description":"","lastUpdateTime":"${time}"}'
    getDevice-client8:
      function: device_registry:Get
      arguments: [Org2MSP, "${identity:client8}"]
      readOnly: true
    request-client8:
      function: service_broker:Request
      arguments:
        - '{"id":"${uuid}","time":"${time}","service":{"name":"svc-load","deviceId":"${identity:client8}","organizationId":"Org2MSP","version":2,"description":"","lastUpdateTime":"${time}"},"method":"GET","arguments":[]}'
    respond-client8:                                      # to what client1 requested of client8
      function: service_broker:Respond
      arguments: ['{"requestId":"${uuid:request-client8:1}","time":"${time}","statusCode":0,"returnValue":"21.5"}']
    getRequest-client8:
      function: service_broker:Get
      arguments: ["${uuid:request-client8:1}"]
      readOnly: true
    removeRequest-client8:
      function: service_broker:Remove
      arguments: ["${uuid:request-client8:1}"]
    deregisterService-client8: { function: "service_registry:Deregister", arguments: *service }
    deregisterDevice-client8: { function: "device_registry:Deregister", arguments: *device }
  rounds:                                                 # each of all clients, client8 last
    - { label: registerDevice, operation: registerDevice, txNumber: 8, rateControl: &each { type: fixed-rate, opts: { tps: 8 } } }
    - { label: registerDevice-client8, operation: registerDevice-client8, txNumber: 8, rateControl: *each }
    - { label: registerService, operation: registerService, txNumber: 8, rateControl: *each }
    - { label: registerService-client8, operation: registerService-client8, txNumber: 8, rateControl: *each }
    - { label: getDevice-client8, operation: getDevice-client8, txNumber: 8, rateControl: *each }
    - { label: request, operation: request, txNumber: 8, rateControl: *each }
    - { label: request-client8, operation: request-client8, txNumber: 8, rateControl: *each }
    - { label: respond, operation: respond, txNumber: 8, rateControl: *each }
    - { label: respond-client8, operation: respond-client8, txNumber: 8, rateControl: *each }
    - { label: getRequest-client8, operation: getRequest-client8, txNumber: 8, rateControl: *each }
    - { label: removeRequest, operation: removeRequest, txNumber: 8, rateControl: *each }
    - { label: removeRequest-client8, operation: removeRequest-client8, txNumber: 8, rateControl: *each }
    - { label: deregisterService, operation: deregisterService, txNumber: 8, rateControl: *each }
    - { label: deregisterService-client8, operation: deregisterService-client8, txNumber: 8, rateControl: *each }
    - { label: deregisterDevice, operation: deregisterDevice, txNumber: 8, rateControl: *each }
    - { label: deregisterDevice-client8, operation: deregisterDevice-client8, txNumber: 8, rateControl: *each }
