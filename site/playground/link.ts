/** The state in a shared link. It is stored in the URL fragment, which browsers do not send to the server. */
export interface Question {
  text: string
  request: string
}

export const toFragment = ({ request, text }: Question): string => `#${new URLSearchParams({ request, text })}`

export function fromFragment(fragment: string): Question | undefined {
  const parts = new URLSearchParams(fragment.slice(1))
  const text = parts.get('text')
  return text === null ? undefined : { text, request: parts.get('request') ?? '' }
}
