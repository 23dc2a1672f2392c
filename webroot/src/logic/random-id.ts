/** Returns 32 random hexadecimal digits. `crypto.randomUUID` needs HTTPS. */
export const createRandomId = (): string => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('')
