/** Verifies an edit against the builds of the open folders and their Git work tree. */

import { LSPErrorCodes } from 'vscode-languageserver'
import { once } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { createEditedText } from '../../features/fix/apply-fixes.ts'
import { type BrokenBuild, findBrokenBuild } from '../../workspace/dependents/broken-builds.ts'
import { createDependentsFinder } from '../../workspace/dependents/dependents.ts'
import type { FileEdits } from '../protocol.ts'
import { createResponseError } from '../session/requests.ts'
import type { OpenText } from '../session/session.ts'

export interface EditVerifier {
  /** `texts` has the new text of each edited file. */
  findBrokenBuild(texts: ReadonlyMap<string, string>): Task<BrokenBuild | undefined>
  /** Returns the error for the user, or undefined if the edit can be made. */
  findRefusal(files: readonly FileEdits[]): Task<Error | undefined>
}

/** Creates the verifier for one request. The next request lists the repository again, because no event reports its changes. */
export function createEditVerifier({ session, uri }: OpenText): EditVerifier {
  const getSnapshot = once(() => session.workspace.current(uri).snapshot)
  const getFinder = once(() => createDependentsFinder(getSnapshot()))
  const findBroken: EditVerifier['findBrokenBuild'] = texts => findBrokenBuild(texts, getFinder())

  function toNewText({ uri: editedUri, before = '', edits }: FileEdits): [uri: string, text: string][] {
    // An ignored file is in no snapshot.
    const stream = edits.length > 0 ? getSnapshot().files.get(editedUri)?.stream() : undefined
    if (!stream) return []
    const edited = createEditedText(before)
    edited.add(edits.map(({ range, newText }) => ({ range: session.converter.range(stream, range), newText })))
    return [[editedUri, edited.result()]]
  }

  return {
    findBrokenBuild: findBroken,
    *findRefusal(files) {
      const texts = new Map(files.flatMap(toNewText))
      const broken = texts.size > 0 ? yield* findBroken(texts) : undefined
      return (
        broken && createResponseError(LSPErrorCodes.RequestFailed, `The edit is refused, because ${broken.reason}.`)
      )
    },
  }
}
