// Four validators of CometBFT with the auction of app.go. tools/bench/peers.ts starts them and sends the load.
//
//	auction init FOLDER
//	auction node FOLDER INDEX minimal|iavl
package main

import (
	"os"
	"os/signal"
	"strconv"
	"syscall"
)

const validators = 4

// The fastest setting found that still spreads transactions: curve25519-voi with its cache of
// keys, each signature verified once a node, no wait after a commit.
var tuned = nodeOpts{verify: "voi", reuse: true, gossip: true, maxBytes: 1 << 20, appDB: "goleveldb"}

func waitTerm() {
	ch := make(chan os.Signal, 1)
	signal.Notify(ch, syscall.SIGTERM, syscall.SIGINT)
	<-ch
}

func main() {
	if os.Args[1] == "init" {
		initNet(os.Args[2], validators, tuned)
		return
	}
	index, err := strconv.Atoi(os.Args[3])
	must(err)
	opts := tuned
	opts.iavl = os.Args[4] == "iavl"
	runNode(os.Args[2], index, validators, opts)
}
