// What makes the application comparable with Busbar: balances in an IAVL tree, whose root is in
// every header, and a receipt for each transfer. It has no protection against replays.
package main

import (
	"encoding/binary"
	"encoding/hex"
	"strconv"

	"cosmossdk.io/log"
	abci "github.com/cometbft/cometbft/abci/types"
	cosmosdb "github.com/cosmos/cosmos-db"
	"github.com/cosmos/iavl"
	iavldb "github.com/cosmos/iavl/db"
)

const (
	openingBalance = 1_000_000_000
	cachedNodes    = 100_000
)

type ledger struct{ tree *iavl.MutableTree }

func openLedger(dir string) *ledger {
	db, err := cosmosdb.NewGoLevelDB("ledger", dir, nil)
	must(err)
	// All nodes of the tree fit its cache, so the second index of IAVL would only add writes.
	const skipFastIndex = true
	tree := iavl.NewMutableTree(iavldb.NewWrapper(db), cachedNodes, skipFastIndex, log.NewNopLogger(), iavl.SyncOption(true))
	return &ledger{tree}
}

func (l *ledger) set(key, value []byte) {
	_, err := l.tree.Set(key, value)
	must(err)
}

func (l *ledger) balance(key []byte) uint64 {
	value, err := l.tree.Get(key)
	must(err)
	if value == nil {
		return openingBalance
	}
	return binary.BigEndian.Uint64(value)
}

func amountOf(tx []byte) uint64 { return uint64(binary.BigEndian.Uint32(tx[37:41])) }

func (l *ledger) transfer(tx []byte) uint32 {
	from, to := append([]byte{'a'}, tx[:32]...), append([]byte{'a'}, tx[41:73]...)
	amount, held := amountOf(tx), l.balance(from)
	if held < amount {
		return codeFunds
	}
	l.set(from, binary.BigEndian.AppendUint64(nil, held-amount))
	l.set(to, binary.BigEndian.AppendUint64(nil, l.balance(to)+amount))
	return 0
}

// The attributes are stored but not indexed: Busbar, too, finds a transaction only by its id.
func transferEvents(tx []byte) []abci.Event {
	return []abci.Event{{Type: "transfer", Attributes: []abci.EventAttribute{
		{Key: "sender", Value: hex.EncodeToString(tx[:32])},
		{Key: "recipient", Value: hex.EncodeToString(tx[41:73])},
		{Key: "amount", Value: strconv.FormatUint(amountOf(tx), 10)},
	}}}
}
