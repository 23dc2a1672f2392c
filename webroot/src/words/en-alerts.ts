/** The Alerts page. */
export const alerts = {
  title: 'Alerts',
}
