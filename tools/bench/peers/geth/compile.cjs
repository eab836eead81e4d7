// npm install solc@0.8.26 ; node compile.cjs  -> Auction.bin
const fs = require('fs'), solc = require('solc');
const out = JSON.parse(solc.compile(JSON.stringify({
  language: 'Solidity',
  sources: { 'Auction.sol': { content: fs.readFileSync('Auction.sol', 'utf8') } },
  settings: { optimizer: { enabled: true, runs: 10000 }, viaIR: true, evmVersion: 'london', outputSelection: { '*': { '*': ['evm.bytecode.object', 'evm.methodIdentifiers'] } } },
})));
for (const e of out.errors || []) console.error(e.formattedMessage);
const c = out.contracts['Auction.sol'].Auction.evm;
fs.writeFileSync('Auction.bin', c.bytecode.object);
console.log(c.methodIdentifiers, c.bytecode.object.length / 2);
