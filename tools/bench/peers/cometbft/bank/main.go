// The smallest Cosmos SDK application that transfers money: the modules auth and bank with the
// standard ante handler, on IAVL and goleveldb. Its accounts have Ed25519 keys, like Busbar's.
// Prints the CPU time of a transfer as JSON.
//
//	bank FOLDER ACCOUNTS
package main

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"syscall"
	"time"

	"cosmossdk.io/log"
	storetypes "cosmossdk.io/store/types"
	txsigning "cosmossdk.io/x/tx/signing"
	abci "github.com/cometbft/cometbft/abci/types"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/baseapp"
	"github.com/cosmos/cosmos-sdk/client"
	clienttx "github.com/cosmos/cosmos-sdk/client/tx"
	"github.com/cosmos/cosmos-sdk/codec"
	"github.com/cosmos/cosmos-sdk/codec/address"
	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	"github.com/cosmos/cosmos-sdk/crypto/keys/ed25519"
	"github.com/cosmos/cosmos-sdk/runtime"
	"github.com/cosmos/cosmos-sdk/std"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	"github.com/cosmos/cosmos-sdk/x/auth/ante"
	authkeeper "github.com/cosmos/cosmos-sdk/x/auth/keeper"
	authsigning "github.com/cosmos/cosmos-sdk/x/auth/signing"
	authtx "github.com/cosmos/cosmos-sdk/x/auth/tx"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	bankkeeper "github.com/cosmos/cosmos-sdk/x/bank/keeper"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/cosmos/gogoproto/proto"
)

const (
	chainID        = "bankbench"
	prefix         = "cosmos"
	denom          = "point"
	warmBlocks     = 2
	measuredBlocks = 10
)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func checked[T any](value T, err error) T {
	must(err)
	return value
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	must(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func addressOf(key *ed25519.PrivKey) sdk.AccAddress { return sdk.AccAddress(key.PubKey().Address()) }

func newCodec() *codec.ProtoCodec {
	registry := checked(codectypes.NewInterfaceRegistryWithOptions(codectypes.InterfaceRegistryOptions{
		ProtoFiles: proto.HybridResolver,
		SigningOptions: txsigning.Options{
			AddressCodec:          address.NewBech32Codec(prefix),
			ValidatorAddressCodec: address.NewBech32Codec(prefix + "valoper"),
		},
	}))
	std.RegisterInterfaces(registry)
	authtypes.RegisterInterfaces(registry)
	banktypes.RegisterInterfaces(registry)
	return codec.NewProtoCodec(registry)
}

// newApp gives key i the account number i, and a balance.
func newApp(dir string, keys []*ed25519.PrivKey) (*baseapp.BaseApp, client.TxConfig) {
	cdc, logger := newCodec(), log.NewNopLogger()
	config := authtx.NewTxConfig(cdc, authtx.DefaultSignModes)
	db := checked(dbm.NewGoLevelDB("bank", dir, nil))
	app := baseapp.NewBaseApp("bank", logger, db, config.TxDecoder(), baseapp.SetChainID(chainID))
	app.SetInterfaceRegistry(cdc.InterfaceRegistry())
	stores := storetypes.NewKVStoreKeys(authtypes.StoreKey, banktypes.StoreKey)
	app.MountKVStores(stores)
	authority := authtypes.NewModuleAddress("gov").String()
	auth := authkeeper.NewAccountKeeper(cdc, runtime.NewKVStoreService(stores[authtypes.StoreKey]),
		authtypes.ProtoBaseAccount, map[string][]string{authtypes.FeeCollectorName: nil},
		address.NewBech32Codec(prefix), prefix, authority)
	bank := bankkeeper.NewBaseKeeper(cdc, runtime.NewKVStoreService(stores[banktypes.StoreKey]), auth, nil, authority, logger)
	banktypes.RegisterMsgServer(app.MsgServiceRouter(), bankkeeper.NewMsgServerImpl(bank))
	app.SetAnteHandler(checked(ante.NewAnteHandler(ante.HandlerOptions{
		AccountKeeper: auth, BankKeeper: bank, SignModeHandler: config.SignModeHandler(),
	})))
	app.SetInitChainer(func(ctx sdk.Context, _ *abci.RequestInitChain) (*abci.ResponseInitChain, error) {
		genesis := banktypes.DefaultGenesisState()
		for _, key := range keys {
			auth.SetAccount(ctx, auth.NewAccountWithAddress(ctx, addressOf(key)))
			coins := sdk.NewCoins(sdk.NewInt64Coin(denom, 1_000_000_000))
			genesis.Balances = append(genesis.Balances, banktypes.Balance{Address: addressOf(key).String(), Coins: coins})
		}
		auth.InitGenesis(ctx, *authtypes.DefaultGenesisState())
		bank.InitGenesis(ctx, genesis)
		return &abci.ResponseInitChain{}, nil
	})
	must(app.LoadLatestVersion())
	checked(app.InitChain(&abci.RequestInitChain{ChainId: chainID}))
	return app, config
}

// signTransfers makes one transfer from each account to the next.
func signTransfers(config client.TxConfig, keys []*ed25519.PrivKey, sequence uint64) [][]byte {
	const mode = signing.SignMode_SIGN_MODE_DIRECT
	txs := make([][]byte, len(keys))
	for i, key := range keys {
		builder, coins := config.NewTxBuilder(), sdk.NewCoins(sdk.NewInt64Coin(denom, 1))
		must(builder.SetMsgs(banktypes.NewMsgSend(addressOf(key), addressOf(keys[(i+1)%len(keys)]), coins)))
		builder.SetGasLimit(200_000)
		// The signed bytes name the signer, so an empty signature comes first.
		must(builder.SetSignatures(signing.SignatureV2{PubKey: key.PubKey(), Sequence: sequence, Data: &signing.SingleSignatureData{SignMode: mode}}))
		signer := authsigning.SignerData{ChainID: chainID, AccountNumber: uint64(i), Sequence: sequence, PubKey: key.PubKey(), Address: addressOf(key).String()}
		must(builder.SetSignatures(checked(clienttx.SignWithPrivKey(context.Background(), mode, signer, builder, key, config, sequence))))
		txs[i] = checked(config.TxEncoder()(builder.GetTx()))
	}
	return txs
}

func executeBlock(app *baseapp.BaseApp, txs [][]byte) {
	block := &abci.RequestFinalizeBlock{Height: app.LastBlockHeight() + 1, Time: time.Now(), Txs: txs}
	for _, result := range checked(app.FinalizeBlock(block)).TxResults {
		if result.Code != 0 {
			panic(result.Log)
		}
	}
	checked(app.Commit())
}

func main() {
	keys := make([]*ed25519.PrivKey, checked(strconv.Atoi(os.Args[2])))
	for i := range keys {
		keys[i] = ed25519.GenPrivKey()
	}
	app, config := newApp(os.Args[1], keys)
	executeBlock(app, nil)
	var checking, executing time.Duration
	for block := range uint64(warmBlocks + measuredBlocks) {
		txs := signTransfers(config, keys, block)
		start := cpuTime()
		for _, tx := range txs {
			if result := checked(app.CheckTx(&abci.RequestCheckTx{Tx: tx})); result.Code != 0 {
				panic(result.Log)
			}
		}
		admitted := cpuTime()
		executeBlock(app, txs)
		if block >= warmBlocks {
			checking += admitted - start
			executing += cpuTime() - admitted
		}
	}
	transfers := int64(measuredBlocks * len(keys))
	fmt.Printf(`{"checkingUs":%d,"executingUs":%d}`+"\n", checking.Microseconds()/transfers, executing.Microseconds()/transfers)
}
