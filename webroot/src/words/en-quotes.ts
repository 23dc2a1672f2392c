export const quotes = {
  title: 'Passages',
  hint: 'Quoted from your texts because they fit the question. They may not answer it.',
}
