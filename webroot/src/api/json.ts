/** Parses a response. A browser needs minutes to lay out a long run of combining marks, so it is cut as in Unicode's stream-safe text. */
export const readJson = async (answer: Response): Promise<unknown> => JSON.parse((await answer.text()).replace(/(\p{M}{30})\p{M}+/gu, '$1…'))
