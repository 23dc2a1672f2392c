/** A command line for hints, such as "./lake link". The server writes its own command into the page. */
export const command = (args: string): string => `${document.querySelector<HTMLMetaElement>('meta[name=lake-command]')?.content ?? './lake'} ${args}`
