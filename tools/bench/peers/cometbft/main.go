// One of four validators of CometBFT. tools/bench/peers/cometbft.ts starts them and sends the load.
//
//	auction init FOLDER PORT
//	auction node FOLDER PORT INDEX minimal|iavl tuned|defaults
package main

import (
	"os"
	"strconv"
)

const validators = 4

func parseNumber(text string) int {
	number, err := strconv.Atoi(text)
	must(err)
	return number
}

func main() {
	opts := nodeOpts{port: parseNumber(os.Args[3])}
	if os.Args[1] == "init" {
		initNet(os.Args[2], validators, opts)
		return
	}
	opts.iavl, opts.tuned = os.Args[5] == "iavl", os.Args[6] == "tuned"
	runNode(os.Args[2], parseNumber(os.Args[4]), validators, opts)
}
