import type { ResponseOf, Schemas } from '../schema'
import { getJson, patchJson, postJson, putJson } from './http'

export type BackupStatus = Schemas['BackupStatus']
export type Concern = BackupStatus['concerns'][number]
export type Disk = Schemas['BackupDisk']
export type Bucket = Omit<Schemas['BackupBucket'], 'current' | 'seen'>
export type Folder = Schemas['BackupFolders']['folders'][number]
export type Job = NonNullable<BackupStatus['running']>['job']

const PATH = '/api/backups'

const post = async <T>(path: string, body: unknown): Promise<T> => (await (await postJson(`${PATH}/${path}`, body)).json()) as T

export const backupStatus = (): Promise<BackupStatus> => getJson(PATH)

export const listDisks = async (): Promise<Disk[]> => (await getJson<ResponseOf<'/api/backups/disks'>>(`${PATH}/disks`)).disks

/** `place` is the location that the user has seen. `current` is the password or the access token, which a sign-in that is not recent needs. */
export const chooseDisk = (id: string, place: string, current?: string): Promise<BackupStatus> => putJson(`${PATH}/disk`, { id, seen: { place }, current })

export const chooseBucket = (bucket: Bucket, place: string, current?: string): Promise<BackupStatus> => putJson(`${PATH}/bucket`, { ...bucket, seen: { place }, current })

export const declinePlace = (place: string, current?: string): Promise<BackupStatus> => post('decline', { seen: { place }, current })

export const showKey = async (current?: string): Promise<string> => (await post<ResponseOf<'/api/backups/key', 'post'>>('key', { current })).key

export const confirmKey = (key: string): Promise<BackupStatus> => post('key/confirm', { key })

export const listFolders = async (): Promise<Folder[]> => (await getJson<Schemas['BackupFolders']>(`${PATH}/folders`)).folders

export const excludeFolder = async (path: string, excluded: boolean): Promise<Folder[]> => (await patchJson<Schemas['BackupFolders']>(`${PATH}/folders`, { path, excluded })).folders

export const startJob = (job: Job): Promise<BackupStatus> => post('jobs', { job })
