export const bankRoutes = {};
