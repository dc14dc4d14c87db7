/** k8s.io/apiserver logs this warning if a program that delegates its authentication cannot read the settings for it. */
export const AUTHENTICATION_WARNING = /Unable to get configmap\/extension-apiserver-authentication in kube-system/

export const AUTHENTICATION_REQUEST = 'get configmaps extension-apiserver-authentication -n kube-system'

/** Rewrites the warning as a request line. It names no user, so it must be followed by --as. */
export function expandAuthenticationWarning(text: string): string | undefined {
  const flags = AUTHENTICATION_WARNING.test(text) ? / --as[ =].*/.exec(text)?.[0] : undefined
  return flags && AUTHENTICATION_REQUEST + flags
}
