// Copyright (c) 2026 The iot-ledger authors
//
// SPDX-License-Identifier: GPL-2.0-only

// A chaincode in Go, on the plain shim: it counts the events of devices. Run `go mod tidy` here once.
package main

import (
	"log"
	"os"
	"strconv"

	"github.com/hyperledger/fabric-chaincode-go/v2/shim"
	"github.com/hyperledger/fabric-protos-go-apiv2/peer"
)

type counter struct{}

func (counter) Init(shim.ChaincodeStubInterface) *peer.Response {
	return shim.Success(nil)
}

// Add(device...) adds one to the count of each device. Get(device) returns a count.
func (counter) Invoke(stub shim.ChaincodeStubInterface) *peer.Response {
	function, devices := stub.GetFunctionAndParameters()
	if len(devices) == 0 || function != "Add" && function != "Get" {
		return shim.Error("expected Add or Get, with the name of a device")
	}
	counts, err := stub.GetMultipleStates(devices...)
	if err != nil {
		return shim.Error(err.Error())
	}
	if function == "Get" {
		return shim.Success(counts[0])
	}
	stub.StartWriteBatch()
	for i, device := range devices {
		count, _ := strconv.Atoi(string(counts[i])) // 0 for a new device
		if err := stub.PutState(device, []byte(strconv.Itoa(count+1))); err != nil {
			return shim.Error(err.Error())
		}
	}
	return shim.Success(nil)
}

// It runs as a service if it is given an address to listen at. Otherwise it dials its peer.
func main() {
	if address := os.Getenv("CHAINCODE_SERVER_ADDRESS"); address != "" {
		server := shim.ChaincodeServer{
			CCID: os.Getenv("CHAINCODE_ID"), Address: address, CC: counter{}, TLSProps: shim.TLSProperties{Disabled: true},
		}
		log.Fatal(server.Start())
	}
	log.Fatal(shim.Start(counter{}))
}
