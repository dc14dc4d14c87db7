const USER_INFO = /(?<=:\/\/)[^\s/]*@/g

/** Servers accept tokens under many names, so only the parameters that kustomize defines are shown. */
const PARAMETER_VALUE = /([?&](?!(?:ref|version|timeout|submodules)=)[\w.-]+=)[^\s&"']+/g

/** The text without what its URLs have for signing in. */
export const hideCredentials = (text: string): string => text.replace(USER_INFO, '').replace(PARAMETER_VALUE, '$1***')
