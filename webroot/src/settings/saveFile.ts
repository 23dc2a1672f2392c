/** Lets the browser download a URL. Without a name, it takes the server's. */
export function download(url: string, name = ''): void {
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
}

/** Lets the browser save a file, and returns its name. */
export function saveAs(name: string, content: Blob): string {
  const url = URL.createObjectURL(content)
  download(url, name)
  setTimeout(() => URL.revokeObjectURL(url), 60_000)
  return name
}
