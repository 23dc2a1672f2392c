export const quotes = {
  title: 'Passages',
  failed: 'Your texts could not be searched for passages.',
  hint: 'Quoted from your texts because they fit the question. They may not answer it.',
}
