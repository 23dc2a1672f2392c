import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, putJson } from './http'

export type SecondFactor = Schemas['SecondFactor']
export type Confirmation = Schemas['SecondFactorConfirmation']
export type NewSecret = ResponseOf<'/api/second-factor/setup', 'post'>

const PATH = '/api/second-factor'

const post = async <T>(action: string, body: object): Promise<T> => (await (await postJson(`${PATH}/${action}`, body)).json()) as T

export const readSecondFactor = (): Promise<SecondFactor> => getJson(PATH)

export const beginSetup = (): Promise<NewSecret> => post('setup', {})

/** Returns the recovery codes. */
export const turnOn = async (confirmation: Confirmation): Promise<string[]> => (await post<Schemas['RecoveryCodes']>('enable', confirmation)).recoveryCodes

export const turnOff = (confirmation: Confirmation): Promise<SecondFactor> => post('disable', confirmation)

export const renewRecoveryCodes = async (confirmation: Confirmation): Promise<string[]> => (await post<Schemas['RecoveryCodes']>('recovery-codes', confirmation)).recoveryCodes

export const requireForMembers = (required: boolean): Promise<SecondFactor> => putJson(`${PATH}/requirement`, { required })
