export const mailRoutes = {};
