/** The Indexes page. */
export const indexes = {
  title: 'Indexes',
}
