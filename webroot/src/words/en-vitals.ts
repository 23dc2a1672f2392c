export const vitals = {}
