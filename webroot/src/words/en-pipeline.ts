/** The Pipeline page. */
export const pipeline = {
  title: 'Pipeline',
}
