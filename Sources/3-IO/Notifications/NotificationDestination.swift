public import Messages
public import Units

/// The destination and format of a message.
public enum NotificationDestination: Hashable, Sendable {
  case mail(MailRelay, to: [String])
  /// The signing secret is either `whsec_` followed by a base64 key, or the key itself.
  case webhook(url: String, secret: Bytes?, options: WebhookOptions = WebhookOptions())
  case slack(url: String, options: WebhookOptions = WebhookOptions())
}

/// A channel's options for the requests to its webhook, such as headers.
public struct WebhookOptions: Hashable, Sendable {
  public var headers: [Label] = []
  /// Headers whose values come from secrets.
  public var secretHeaders: [Label] = []
  /// A template that replaces Carillon's own body format.
  public var template: BodyTemplate?
  /// The values of the secrets that the template names.
  public var secrets: [String: String] = [:]

  public init() {}
}

/// The SMTP server that relays the cluster's email.
public struct MailRelay: Hashable, Sendable {
  /// The server's URL. `smtps://` uses TLS from the start. `smtp://` requires STARTTLS, except on
  /// loopback.
  public var url: String
  public var from: String
  public var user: String
  public var password: String
  /// Whether `smtp://` is used without TLS. Except on loopback, this cannot be combined with a
  /// login.
  public var allowsPlaintext: Bool

  public init(
    url: String, from: String, user: String = "", password: String = "",
    allowsPlaintext: Bool = false
  ) {
    self.url = url
    self.from = from
    self.user = user
    self.password = password
    self.allowsPlaintext = allowsPlaintext
  }
}

/// The administrator's settings that apply to all destinations.
public struct SendPolicy: Hashable, Sendable {
  /// The hosts that messages may be sent to. Each entry is `*`, or a host or `*.DOMAIN` with an
  /// optional `:PORT`. An empty list allows nothing.
  public var allowedHosts: [String]
  /// CA certificates in PEM format, which are trusted in addition to the system's.
  public var trustedCertificates: String
  /// The proxy for webhooks that are not on loopback. The proxy in the environment is never used.
  public var proxy: String
  /// The time limit for one whole transfer.
  public var timeout: TimeSpan

  public init(
    allowedHosts: [String], trustedCertificates: String = "", proxy: String = "",
    timeout: TimeSpan = .seconds(30)
  ) {
    self.allowedHosts = allowedHosts
    self.trustedCertificates = trustedCertificates
    self.proxy = proxy
    self.timeout = timeout
  }
}
