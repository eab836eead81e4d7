/** Of JSON-RPC: a node of an earlier release, or one that trades for nobody, lacks some methods. */
export const NO_METHOD = -32601;
