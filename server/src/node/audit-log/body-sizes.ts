/** The bytes of events that a lower level or omitManagedFields removes. */
export type BodySizes = Record<'request' | 'response', { all: number; managedFields: number }>

export const emptyBodySizes = (): BodySizes => ({
  request: { all: 0, managedFields: 0 },
  response: { all: 0, managedFields: 0 },
})

/**
 * Adds the bodies of one event. Parsing them would take most of the time, so they are found by the order of the fields of
 * Event in k8s.io/apiserver pkg/apis/audit/v1/types.go. A body that contains the same keys makes the sizes inexact.
 */
export function addBodySizes(sizes: BodySizes, line: string): void {
  const next = line.lastIndexOf(',"requestReceivedTimestamp":')
  const end = next < 0 ? line.length - 1 : next
  const startOf = (key: string, otherwise: number) => {
    const at = line.indexOf(key)
    return at < 0 ? otherwise : at
  }
  const response = startOf(',"responseObject":', end)
  const request = startOf(',"requestObject":', response)
  addBody(sizes.request, line.slice(request, response))
  addBody(sizes.response, line.slice(response, end))
}

const MANAGED_FIELDS = '"managedFields":[{'

function addBody(size: BodySizes['request'], body: string): void {
  size.all += body.length
  for (let start = body.indexOf(MANAGED_FIELDS); start >= 0; ) {
    // The entries contain no lists.
    const end = body.indexOf('}]', start)
    if (end < 0) return
    // A comma goes with the field, unless it is the only one.
    size.managedFields += end + 2 - start + (body[start - 1] === '{' && body[end + 2] === '}' ? 0 : 1)
    start = body.indexOf(MANAGED_FIELDS, end)
  }
}
