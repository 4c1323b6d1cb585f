public import Messages
public import Units

/// Where a message goes, and in which form.
public enum NoticeDestination: Hashable, Sendable {
  case mail(MailRelay, to: [String])
  /// The secret is `whsec_` and a key in base64, or else the key itself.
  case webhook(url: String, secret: Bytes?, options: WebhookOptions = WebhookOptions())
  case slack(url: String, options: WebhookOptions = WebhookOptions())
}

/// A channel's options for the requests to its webhook, such as headers.
public struct WebhookOptions: Hashable, Sendable {
  public var headers: [Label] = []
  /// Headers whose values come from secrets.
  public var secretHeaders: [Label] = []
  /// Replaces the body of Carillon's own format.
  public var template: BodyTemplate?
  /// The values of the secrets that the template names.
  public var secrets: [String: String] = [:]

  public init() {}
}

/// The SMTP server that takes the cluster's mail.
public struct MailRelay: Hashable, Sendable {
  /// `smtps://` begins with TLS. `smtp://` demands STARTTLS, except on loopback.
  public var url: String
  public var from: String
  public var user: String
  public var password: String
  /// Makes `smtp://` go without TLS. Beyond loopback it excludes a login.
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

/// What admins have decided for all destinations.
public struct SendPolicy: Hashable, Sendable {
  /// Each is a host or `*.DOMAIN`, with or without `:PORT`, or `*`. An empty list allows nothing.
  public var allowedHosts: [String]
  /// Authorities in PEM, trusted beside those of the system.
  public var trustedCertificates: String
  /// For webhooks beyond loopback. The environment's proxy is never used.
  public var proxy: String
  /// For one whole transfer.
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
