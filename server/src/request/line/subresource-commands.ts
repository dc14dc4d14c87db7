import type { Word } from '../model/words.ts'

/** A kubectl command that sends one verb to a subresource. Without `resource`, its argument names the resource. */
export interface SubresourceCommand {
  name: string
  verb: string
  resource?: string
  subresource: string
}

export const SUBRESOURCE_COMMANDS: readonly SubresourceCommand[] = [
  { name: 'exec', verb: 'create', resource: 'pods', subresource: 'exec' },
  { name: 'logs', verb: 'get', resource: 'pods', subresource: 'log' },
  { name: 'port-forward', verb: 'create', resource: 'pods', subresource: 'portforward' },
  { name: 'scale', verb: 'patch', subresource: 'scale' },
]

const findCommand = (word: Word | undefined) => SUBRESOURCE_COMMANDS.find(({ name }) => name === word?.text)

const PODS = /^(?:pods?|po)(?:\/|$)/

/**
 * Rewrites a line that starts with one of these commands to verb and resource: "exec web-0" becomes "create pods web-0
 * --subresource exec". Other lines are returned unchanged.
 */
export function expandSubresourceCommand(words: readonly Word[]): readonly Word[] {
  const [first, ...rest] = words
  const command = findCommand(first)
  if (!first || !command) return words
  const toWord = (text: string): Word => ({ ...first, text })
  const { verb, resource, subresource } = command
  const [target, ...options] = resource === undefined ? rest : withPods(rest, toWord(resource))
  return target ? [toWord(verb), target, toWord(`--subresource=${subresource}`), ...options] : words
}

/** Puts the resource before the arguments. Of "deploy/web", kubectl picks one pod, whose name is not known. */
function withPods(words: readonly Word[], pods: Word): readonly Word[] {
  const argument = words[0]?.text ?? ''
  if (PODS.test(argument)) return words
  return [pods, ...words.slice(/^\w[\w.]*\//.test(argument) ? 1 : 0)]
}
