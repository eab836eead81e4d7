/** Of JSON-RPC: a node lacks a home's methods, and a home those for operators. */
export const NO_METHOD = -32601;
