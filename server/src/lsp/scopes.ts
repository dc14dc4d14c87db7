import type { CheckOptions } from '../api/problem.ts'
import type { DownloadCache } from './files/download-cache.ts'
import type { Workspace } from './files/workspace.ts'
import { combineSettings, type EditorSettings, readEditorSettings, toCheckOptions } from './settings.ts'

/** The settings for one file: the editor's settings override those of the configuration file above it. */
export interface FileSettings {
  settings: EditorSettings
  /** The same object as long as nothing changes, so that earlier results stay valid. */
  options: CheckOptions
  /** The file is not checked. */
  silent: boolean
}

export interface Scopes {
  of(uri: string): Promise<FileSettings>
  /** Settings that the client pushes, if it does not answer workspace/configuration. */
  push(settings: unknown): void
  /** Something has changed, so everything is requested again. */
  forget(uri?: string): void
}

export interface SettingsSource {
  workspace: Pick<Workspace, 'configurationFor' | 'setVersion'>
  downloadCache: Pick<DownloadCache, 'contains'>
  /** initializationOptions: the defaults for settings that the client does not set. */
  initial: unknown
  /** Asks the client for the settings of a file; undefined if the client cannot answer. */
  ask: ((uri: string) => Promise<unknown>) | undefined
}

export function createSettingsScopes({ workspace, downloadCache, initial, ask }: SettingsSource): Scopes {
  const known = new Map<string, Promise<FileSettings>>()
  const base = readEditorSettings(initial)
  let pushed: EditorSettings = {}

  const read = async (uri: string): Promise<FileSettings> => {
    const editorSettings = ask ? readEditorSettings(await ask(uri).catch(() => undefined)) : pushed
    const file = workspace.configurationFor(uri)
    const settings = combineSettings(editorSettings, base, file?.config)
    const silent = settings.enable === false || file?.ignores(uri) === true || downloadCache.contains(uri)
    workspace.setVersion(uri, settings.kubernetesVersion)
    return { settings, options: toCheckOptions(settings), silent }
  }

  return {
    of(uri) {
      const fileSettings = known.get(uri) ?? read(uri)
      known.set(uri, fileSettings)
      return fileSettings
    },
    push(settings) {
      pushed = readEditorSettings(settings)
      known.clear()
    },
    forget(uri) {
      if (uri === undefined) known.clear()
      else known.delete(uri)
    },
  }
}
