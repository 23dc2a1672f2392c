/** The Traces page. */
export const traces = {
  title: 'Traces',
}
