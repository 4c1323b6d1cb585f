internal import Definitions
internal import Messages
internal import StateMachine

extension Refusal {
  /// The message for an invalid name, with the rules for its kind.
  func sentence(_ kind: NameKind, _ name: String) -> String {
    if name.isEmpty { return "a name is required" }
    let maximum = kind == .worker || kind == .externalPrincipal ? 255 : 128
    guard name.utf8.count <= maximum else {
      return "the name is too long (\(name.utf8.count) bytes): the limit is \(maximum) bytes"
    }
    return switch kind {
    case .plain:
      """
      invalid name \(quoted(name)): use only a-z, 0-9, '.', '_' and '-', and start with a \
      letter or digit
      """
    case .job:
      """
      invalid name \(quoted(name)): use only letters, digits, '.', '_' and '-', start with a \
      letter or digit, and do not use a 13-character ID
      """
    case .commit:
      "invalid commit \(quoted(name)): use up to 128 ASCII characters without spaces, such as its hash"
    case .keptHeader:
      "the header \(quoted(name)) contains credentials, so events cannot keep it: remove it from the list"
    case .event where ReportRules.isEventName(name):
      "the colon in the event name \(quoted(name)) requires machine version 10: upgrade all nodes first"
    case .event:
      """
      invalid event name \(quoted(name)): use letters, digits, '_' and '-' in parts separated \
      by dots or colons, such as 'vm.created'
      """
    case .pattern:
      """
      invalid event pattern \(quoted(name)): each part must be a name or '*', and only the last \
      may be '**', as in 'vm.**'
      """
    case .worker: "invalid worker name \(quoted(name)): must be 1 to 255 bytes long"
    case .principal:
      "the name \(quoted(name)) is reserved for callers without credentials: choose another name"
    case .externalPrincipal:
      """
      invalid principal \(quoted(name)): use group:ISSUER/GROUP or user:ISSUER/SUBJECT, with at most \
      216 bytes after the slash; 'clusterctl access issuer list' shows the issuers
      """
    case .secret:
      """
      invalid secret name \(quoted(name)): use up to 128 characters from a-z, 0-9, '.', '_', \
      '-' and '/', and start each part with a letter or digit, as in db/password
      """
    case .header: "invalid header name \(quoted(name)): use a name such as X-Hub-Signature-256"
    case .glob:
      """
      invalid pattern \(quoted(name)): use letters, digits, '.', ':', '_', '-' and '/', with '*' to \
      match any text
      """
    case .address:
      """
      invalid email address \(quoted(name)): use a plain address such as ops@example.org, \
      without a display name
      """
    case .recipient:
      """
      invalid recipient \(quoted(name)): use an email address such as ops@example.org, or the \
      name of a channel
      """
    case .subject:
      "invalid certificate subject \(quoted(name)): use a form such as 'CN=ci,O=Example'"
    }
  }
}
