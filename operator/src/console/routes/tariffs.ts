export const tariffsRoutes = {};
