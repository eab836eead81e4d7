export const backupsRoutes = {};
