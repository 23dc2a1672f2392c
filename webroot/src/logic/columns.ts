/** A column of a bank statement, and what it means. */
export interface StatementColumn {
  name: string
  role: string | null
}

const SIDES = ['debit', 'credit']

/** Whether a table can have both roles. Only the text can have several columns, and an amount has both sides in one. */
const canCombine = (role: string, other: string): boolean =>
  role === other ? role === 'text' : !((role === 'amount' && SIDES.includes(other)) || (other === 'amount' && SIDES.includes(role)))

/** Gives a column a role, and takes away the roles that conflict with it. */
export const assignRole = (columns: StatementColumn[], name: string, role: string | null): StatementColumn[] =>
  columns.map((column) => {
    if (column.name === name) return { name, role }
    return role && column.role && !canCombine(role, column.role) ? { ...column, role: null } : column
  })

/** Whether the columns have a day and an amount. */
export const isComplete = (columns: StatementColumn[]): boolean =>
  [['booked', 'paid'], ['amount', ...SIDES]].every((roles) => columns.some(({ role }) => role && roles.includes(role)))

/**
 * Writes the read option `columns`. The reader finds a role that is left out by its header, so each of the `known` roles that
 * has no column is written with an empty name.
 */
export function formatColumns(columns: StatementColumn[], known: string[]): string {
  const assigned = columns.flatMap(({ name, role }) => (role ? [`${role}=${name}`] : []))
  const cleared = [...new Set(known)].filter((role) => !columns.some((column) => column.role === role))
  return [...assigned, ...cleared.map((role) => `${role}=`)].join(';')
}

/** The roles that the read option `columns` names. */
export const listRoles = (option: string): string[] => [...option.matchAll(/(?:^|;)([a-z-]+)=/g)].map(([, role = '']) => role)
