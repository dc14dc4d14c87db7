import { resourcesNamed } from '../../kubernetes/resources.ts'

/** Why an item of `resources` can match no request. */
export interface DeadPattern {
  why: 'empty' | 'blank' | 'several' | 'everything' | 'subresources' | 'slash' | 'depth' | 'star' | 'characters'
  /** What was most likely meant; [] if that is unclear. */
  instead: readonly string[]
}

/**
 * Explains why a `resources` entry can match no request, and suggests replacements. Returns undefined if it matches
 * `live`, the syntax of valid entries.
 */
export function diagnoseDeadPattern(pattern: string, live: RegExp): DeadPattern | undefined {
  const isLive = (text: string): boolean => live.test(text)
  if (isLive(pattern)) return undefined
  const text = pattern.trim()
  if (text === '') return { why: 'empty', instead: [] }
  if (isLive(text)) return { why: 'blank', instead: [text] }
  const words = text.split(/[\s,;]+/).filter(word => word !== '')
  if (words.length > 1) return { why: 'several', instead: words.every(isLive) ? words : [] }
  if (/^[*/]+$/.test(text)) return { why: 'everything', instead: text.includes('*') ? ['*'] : [] }
  const parts = text.split('/')
  if (parts.length === 2 && parts[1] === '*' && isLive(parts[0] ?? '')) return { why: 'subresources', instead: [] }
  if (text.includes('*')) return { why: 'star', instead: withoutStar(parts).filter(isLive) }
  if (parts.includes('')) return { why: 'slash', instead: withoutSlash(parts).filter(isLive) }
  return parts.length > 2
    ? { why: 'depth', instead: [`${parts[0]}/${parts[1]}`].filter(isLive) }
    : { why: 'characters', instead: [] }
}

const isResource = (name: string): boolean => resourcesNamed(name).length > 0

// pods/ -> pods, /log -> */log, /pods -> pods, pods//log -> pods/log
function withoutSlash(parts: string[]): string[] {
  const [first = '', second] = parts.filter(part => part !== '')
  if (second !== undefined) return [`${first}/${second}`]
  return [parts[0] !== '' || isResource(first) ? first : `*/${first}`]
}

// pods* -> pods/* (which includes pods), *pods -> pods, pods*/log -> pods/log, pods/l* -> pods/*, pods/*/log -> pods/log
function withoutStar([resource = '', ...rest]: string[]): string[] {
  const stem = resource.replaceAll('*', '')
  const subresource = rest.filter(part => part !== '' && part !== '*')[0]
  if (stem === '') return subresource === undefined ? [] : [`*/${subresource}`]
  if (!isResource(stem)) return []
  if (rest.length === 0) return [resource.endsWith('*') ? `${stem}/*` : stem]
  return [subresource === undefined || subresource.includes('*') ? `${stem}/*` : `${stem}/${subresource}`]
}
