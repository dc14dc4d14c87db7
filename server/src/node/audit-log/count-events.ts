import type { LogVolume } from '../../api/coverage.ts'
import { stringifyIfPossible } from '../../request/document/envelope.ts'
import { toLoggedEvent } from '../../request/document/event-key.ts'
import type { JsonObject } from '../../request/model/value.ts'
import { addBodySizes, type BodySizes, emptyBodySizes } from './body-sizes.ts'
import { fromBytes, readKeyQuickly, toBytes } from './quick-key.ts'
import { createPartFacts, type EventCounter, readLogPart } from './read-part.ts'

/** Counts keyed by the JSON of a `LoggedEvent`. The key "" counts the records that are not valid audit events. */
export type EventCounts = Map<string, LogVolume & { bodies?: BodySizes }>

/**
 * Counts the audit events in a part of a log, keyed by the JSON of their level, stage and request. `names` are the
 * policy's resourceNames; all other names are counted together. Sizes are those of one compact line for each event, as
 * kube-apiserver writes it.
 */
export function countEvents(part: Uint8Array, names: ReadonlySet<string>, facts = createPartFacts()): EventCounts {
  const counts: EventCounts = new Map()
  const counter: EventCounter = {
    addQuickly(json) {
      const eventKey = readKeyQuickly(json, names)
      if (eventKey !== undefined) addToCounts(counts, eventKey, json)
      return eventKey !== undefined
    },
    addEvent(event, json) {
      const logged = toLoggedEvent(event, names)
      if (logged)
        addToCounts(counts, toBytes(JSON.stringify({ ...logged, actingAs: undefined })), toBytes(compact(event, json)))
      return logged !== undefined
    },
    addUnread: text => addToCounts(counts, '', toBytes(text)),
  }
  readLogPart(part, counter, facts)
  // Only the few result keys are decoded as UTF-8.
  return new Map(Array.from(counts, ([eventKey, count]) => [fromBytes(eventKey), count]))
}

function addToCounts(counts: EventCounts, eventKey: string, json: string): void {
  const count = counts.get(eventKey) ?? { events: 0, bytes: 0 }
  if (count.events++ === 0) counts.set(eventKey, count)
  count.bytes += json.length + 1
  // Only the levels Request and RequestResponse have bodies.
  if (!eventKey.startsWith('{"level":"Request')) return
  count.bodies ??= emptyBodySizes()
  addBodySizes(count.bodies, json)
}

/** Returns an event's text without indentation. */
const compact = (event: JsonObject, json = ''): string =>
  json === '' || /^\{(?:"\w+":)?\s/.test(json) ? stringifyIfPossible(event) || json : json
