export const neighboursRoutes = {};
