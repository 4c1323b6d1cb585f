// Made by tools/generate from proto/carillon/v1/access.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// A credential that authenticates a principal: either a bearer token, or a client certificate with the
/// given `subject`.
public struct Token: WireMessage {
  /// Output only. The unique ID of the token.
  public var id: String = ""
  /// The name of the person or program that the token authenticates. Required. To tie the token to a
  /// user of an issuer, give `user:ISSUER/SUBJECT`.
  public var principal: String = ""
  /// Output only. When the token expires. It is absent for a certificate subject without a lifetime,
  /// because the certificate has its own expiry.
  public var expireTime: Instant?
  /// The subject of a client certificate, exactly as `clusterctl cert show -o json` prints it.
  public var subject: String = ""
  /// Output only. When the previous secret expires, after a rotation.
  public var previousExpireTime: Instant?
  /// Output only. For a token that SignIn created, the ID of the token with which it expires at the
  /// latest. For a user of an issuer, the ID of the issuer.
  public var parent: String = ""
  /// If true, the token expires at `expire_time` even if a connected worker uses it.
  public var fixedExpiry: Bool = false
  /// Output only. Whether the cluster extends `expire_time` while a connected worker uses the token.
  /// This requires a bearer token without `fixed_expiry`, whose principal has only the worker role. Only
  /// ListTokens sets this field.
  public var renewable: Bool = false
  /// Output only. When `expire_time` was last extended.
  public var renewTime: Instant?
  /// Output only. For a user of an issuer, the email address or name that the issuer last reported. Only
  /// ListTokens sets this field.
  public var displayName: String = ""
  /// Output only. When the token was created.
  public var createTime: Instant?
  /// Output only. The principal that created the token.
  public var creator: String = ""
  /// The machine that the credential belongs to. All workers of the principal then have its name and its
  /// labels.
  public var machine: Machine? {
    get { machineBox?.value }
    set { machineBox = newValue.map { Box($0) } }
  }
  private var machineBox: Box<Machine>?

  public init(id: String = "", principal: String = "", expireTime: Instant? = nil, subject: String = "", previousExpireTime: Instant? = nil, parent: String = "", fixedExpiry: Bool = false, renewable: Bool = false, renewTime: Instant? = nil, displayName: String = "", createTime: Instant? = nil, creator: String = "", machine: Machine? = nil) {
    self.id = id
    self.principal = principal
    self.expireTime = expireTime
    self.subject = subject
    self.previousExpireTime = previousExpireTime
    self.parent = parent
    self.fixedExpiry = fixedExpiry
    self.renewable = renewable
    self.renewTime = renewTime
    self.displayName = displayName
    self.createTime = createTime
    self.creator = creator
    self.machineBox = machine.map { Box($0) }
  }

  public init() {}
}

/// What a credential says about the node or the workers that hold it.
public struct Machine: WireMessage {
  /// The kinds of machines.
  public enum Kind: WireEnum {
    /// Not set.
    case unspecified
    /// A member of the cluster. Its credential must be a ticket.
    case node
    /// One worker.
    case worker
    /// Any number of workers, which choose their own names. The cluster appends `@POOL` to their names
    /// and hosts. The credential cannot be a ticket.
    case pool
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .node
      case 2: self = .worker
      case 3: self = .pool
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .node: 1
      case .worker: 2
      case .pool: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "KIND_UNSPECIFIED"
      case .node: "NODE"
      case .worker: "WORKER"
      case .pool: "POOL"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .node, .worker, .pool]
  }

  /// The kind of machine. Required.
  public var kind: Machine.Kind = .unspecified
  /// The name of the node, the worker or the pool. Required.
  public var name: String = ""
  /// The labels of the workers. They cannot have others.
  public var labels: [Label] = []
  /// The host of a worker that has no label `host`. The default is the worker's name.
  public var host: String = ""
  /// If true, the secret is a ticket, which only Enrol accepts, and only for one key. It is valid for an
  /// hour by default, and for at most a day. Redeeming it revokes the principal's other credentials.
  public var ticket: Bool = false
  /// If true, a node's ticket can replace a member that is still running.
  public var replacesLiveMember: Bool = false

  public init(kind: Machine.Kind = .unspecified, name: String = "", labels: [Label] = [], host: String = "", ticket: Bool = false, replacesLiveMember: Bool = false) {
    self.kind = kind
    self.name = name
    self.labels = labels
    self.host = host
    self.ticket = ticket
    self.replacesLiveMember = replacesLiveMember
  }

  public init() {}
}

public struct EnrolRequest: WireMessage {
  /// The secret of the ticket. Leave it empty to renew the certificate of `public_key`.
  public var ticket: String = ""
  /// The machine's P-256 public key, as a DER-encoded SubjectPublicKeyInfo. Required.
  public var publicKey: Bytes = []
  /// The host names and IP addresses at which a node serves.
  public var hosts: [String] = []

  public init(ticket: String = "", publicKey: Bytes = [], hosts: [String] = []) {
    self.ticket = ticket
    self.publicKey = publicKey
    self.hosts = hosts
  }

  public init() {}
}

public struct EnrolResponse: WireMessage {
  /// The machine's certificate in PEM format.
  public var certificate: String = ""
  /// The machine that the key now belongs to.
  public var machine: Machine?
  /// The certificate of the cluster's present CA in PEM format.
  public var authority: String = ""

  public init(certificate: String = "", machine: Machine? = nil, authority: String = "") {
    self.certificate = certificate
    self.machine = machine
    self.authority = authority
  }

  public init() {}
}

public struct ReplaceAuthorityRequest: WireMessage {
  /// The private key of the CA that the nodes trust, in PEM format. Leave it empty to create a new CA.
  public var privateKey: String = ""

  public init(privateKey: String = "") {
    self.privateKey = privateKey
  }

  public init() {}
}

public struct ReplaceAuthorityResponse: WireMessage {
  /// The certificate of the cluster's CA in PEM format.
  public var authority: String = ""
  /// The members that do not use it yet. They receive it as soon as they reach the leader.
  public var pendingNodes: [String] = []

  public init(authority: String = "", pendingNodes: [String] = []) {
    self.authority = authority
    self.pendingNodes = pendingNodes
  }

  public init() {}
}

public struct CreateTokenRequest: WireMessage {
  /// The token to create.
  public var token: Token?
  /// How long the token is valid, at most ten years. The default is 90 days.
  public var lifetime: TimeSpan?
  /// The SHA-256 hash of a secret with at least 128 random bits, which the caller generates and keeps.
  /// Repeating the request does not create a second token. Leave it empty if `token.subject` is set.
  public var secretHash: Bytes = []
  /// A binding to create together with the token. Either both are created, or neither.
  public var binding: Binding?

  public init(token: Token? = nil, lifetime: TimeSpan? = nil, secretHash: Bytes = [], binding: Binding? = nil) {
    self.token = token
    self.lifetime = lifetime
    self.secretHash = secretHash
    self.binding = binding
  }

  public init() {}
}

public struct CreateTokenResponse: WireMessage {
  /// The token.
  public var token: Token?
  /// The token's secret, in the JSON output of `clusterctl`. A node leaves it empty, because only the
  /// caller knows the secret.
  public var secret: String = ""
  /// The binding that was created with the token, if there is one.
  public var binding: Binding?

  public init(token: Token? = nil, secret: String = "", binding: Binding? = nil) {
    self.token = token
    self.secret = secret
    self.binding = binding
  }

  public init() {}
}

public struct ListTokensRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListTokensResponse: WireMessage {
  /// The tokens in this page.
  public var tokens: [Token] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(tokens: [Token] = [], nextPageToken: String = "") {
    self.tokens = tokens
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct RotateTokenRequest: WireMessage {
  /// The ID of a token, or the name of a principal that has only one token.
  public var token: String = ""
  /// How long the old secret remains valid, at most 30 days. By default, it expires immediately.
  public var overlap: TimeSpan?
  /// How long the new secret is valid. The default is the token's previous lifetime.
  public var lifetime: TimeSpan?
  /// The SHA-256 hash of the new secret, as in `CreateTokenRequest`.
  public var secretHash: Bytes = []

  public init(token: String = "", overlap: TimeSpan? = nil, lifetime: TimeSpan? = nil, secretHash: Bytes = []) {
    self.token = token
    self.overlap = overlap
    self.lifetime = lifetime
    self.secretHash = secretHash
  }

  public init() {}
}

public struct RevokeTokenRequest: WireMessage {
  /// The ID of the token to revoke.
  public var token: String = ""
  /// A principal whose tokens, certificate subjects and bindings are all revoked. Use this field instead
  /// of `token`. A user of an issuer may be given by email address, and can no longer sign in with ID
  /// tokens that were issued earlier.
  public var principal: String = ""

  public init(token: String = "", principal: String = "") {
    self.token = token
    self.principal = principal
  }

  public init() {}
}

/// Grants a role to a principal. The role applies to a record only if the record matches each of
/// `team`, `modules`, `names` and `queues` that is not empty.
public struct Binding: WireMessage {
  /// Limits that each node enforces separately. 0 means no limit. If a principal has several bindings,
  /// the lowest limit applies.
  public struct Quota: WireMessage {
    /// The maximum number of calls per second.
    public var callsPerSecond: UInt32 = 0
    /// The maximum number of open streams and long polls.
    public var streams: UInt32 = 0
    /// The maximum number of bytes per second that the principal may send.
    public var bytesPerSecond: UInt64 = 0

    public init(callsPerSecond: UInt32 = 0, streams: UInt32 = 0, bytesPerSecond: UInt64 = 0) {
      self.callsPerSecond = callsPerSecond
      self.streams = streams
      self.bytesPerSecond = bytesPerSecond
    }

    public init() {}
  }

  /// The name of the binding. The default is `PRINCIPAL-ROLE`.
  public var name: String = ""
  /// Output only. The unique ID of the binding.
  public var id: String = ""
  /// Output only. The version of the binding, which increases with each change.
  public var version: UInt64 = 0
  /// The principal that receives the role: a name, `group:ISSUER/GROUP` or `user:ISSUER/SUBJECT`.
  /// Required.
  public var principal: String = ""
  /// The role. Required.
  public var role: Access.Role = .unspecified
  /// Limits the role to these modules.
  public var modules: [String] = []
  /// Limits the role to jobs and events whose names match one of these patterns, or to matching handlers
  /// for a worker. `*` matches any text.
  public var names: [String] = []
  /// Limits the role to these queues.
  public var queues: [String] = []
  /// Limits on the principal's use of the API.
  public var quota: Binding.Quota?
  /// The owner whose set of jobs a syncer may apply. The syncer role requires it, and no other role has it.
  public var owner: String = ""
  /// Limits the role to what this team owns. The roles admin and backup cannot be limited to a team.
  public var team: String = ""
  /// Output only. When the binding was created.
  public var createTime: Instant?
  /// Output only. When the binding was last changed.
  public var updateTime: Instant?
  /// Output only. The principal that created the binding.
  public var creator: String = ""

  public init(name: String = "", id: String = "", version: UInt64 = 0, principal: String = "", role: Access.Role = .unspecified, modules: [String] = [], names: [String] = [], queues: [String] = [], quota: Binding.Quota? = nil, owner: String = "", team: String = "", createTime: Instant? = nil, updateTime: Instant? = nil, creator: String = "") {
    self.name = name
    self.id = id
    self.version = version
    self.principal = principal
    self.role = role
    self.modules = modules
    self.names = names
    self.queues = queues
    self.quota = quota
    self.owner = owner
    self.team = team
    self.createTime = createTime
    self.updateTime = updateTime
    self.creator = creator
  }

  public init() {}
}

public struct CreateBindingRequest: WireMessage {
  /// The binding to create. It replaces the principal's binding of the same name, if there is one.
  public var binding: Binding?

  public init(binding: Binding? = nil) {
    self.binding = binding
  }

  public init() {}
}

public struct ListBindingsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListBindingsResponse: WireMessage {
  /// The bindings in this page.
  public var bindings: [Binding] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(bindings: [Binding] = [], nextPageToken: String = "") {
    self.bindings = bindings
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct DeleteBindingRequest: WireMessage {
  /// The name of the binding.
  public var binding: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0

  public init(binding: String = "", expectedVersion: UInt64 = 0) {
    self.binding = binding
    self.expectedVersion = expectedVersion
  }

  public init() {}
}

public struct SignInRequest: WireMessage {
  /// The SHA-256 hash of the new token's secret, as in `CreateTokenRequest`.
  public var secretHash: Bytes = []
  /// If true, the call creates a ticket for a sign-in link instead. A ticket is valid for two minutes
  /// and for only one SignIn.
  public var ticket: Bool = false
  /// The `id` of a `BrowserLogin` to confirm. Use this field instead of `secret_hash` and `ticket`.
  public var login: String = ""
  /// The `code` of that login, as the user typed it.
  public var loginCode: String = ""

  public init(secretHash: Bytes = [], ticket: Bool = false, login: String = "", loginCode: String = "") {
    self.secretHash = secretHash
    self.ticket = ticket
    self.login = login
    self.loginCode = loginCode
  }

  public init() {}
}

public struct SignOutRequest: WireMessage {

  public init() {}
}

/// An OpenID Connect provider whose signed tokens the cluster trusts.
public struct Issuer: WireMessage {
  /// The name of the issuer in principals and on the sign-in page, at most 32 characters. Required.
  public var name: String = ""
  /// Output only. The unique ID of the issuer.
  public var id: String = ""
  /// Output only. The version of the issuer, which increases with each change.
  public var version: UInt64 = 0
  /// The provider's URL, exactly as in the `iss` claim of its tokens. It must use HTTPS unless it is a
  /// loopback address. Required.
  public var url: String = ""
  /// The console's client ID at the provider. Without it, the sign-in page does not offer this issuer,
  /// and `audience` and `bound_claims` are required.
  public var clientId: String = ""
  /// The name of the secret that contains the client secret. Leave it empty for a public client.
  public var clientSecretName: String = ""
  /// A value of the `aud` claim that is accepted besides `client_id` in the tokens of programs and
  /// proxies.
  public var audience: String = ""
  /// The claims that every token must have, at most 16. A key is a claim's name or a JSON pointer. In a
  /// value, `*` matches any text.
  public var boundClaims: [Label] = []
  /// The claim that lists a user's groups, as a name or a JSON pointer. The default is `groups`.
  public var groupsClaim: String = ""
  /// The scopes that the console requests besides `openid`, `profile` and `email`, at most 16.
  public var scopes: [String] = []
  /// How long a sign-in lasts, at most twelve hours. The default is twelve hours with `client_id`, and one
  /// hour without it.
  public var signInLifetime: TimeSpan?
  /// CA certificates in PEM format, which are trusted for the provider in addition to the system's.
  public var trustedCertificates: String = ""
  /// The proxy for requests to the provider, such as `http://HOST:PORT`.
  public var proxy: String = ""
  /// A description of the issuer.
  public var description: String = ""
  /// Output only. When the issuer was created.
  public var createTime: Instant?
  /// Output only. When the issuer was last changed.
  public var updateTime: Instant?
  /// Labels for selecting the issuer in filters.
  public var labels: [Label] = []
  /// Output only. The principal that created the issuer.
  public var creator: String = ""

  public init(name: String = "", id: String = "", version: UInt64 = 0, url: String = "", clientId: String = "", clientSecretName: String = "", audience: String = "", boundClaims: [Label] = [], groupsClaim: String = "", scopes: [String] = [], signInLifetime: TimeSpan? = nil, trustedCertificates: String = "", proxy: String = "", description: String = "", createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], creator: String = "") {
    self.name = name
    self.id = id
    self.version = version
    self.url = url
    self.clientId = clientId
    self.clientSecretName = clientSecretName
    self.audience = audience
    self.boundClaims = boundClaims
    self.groupsClaim = groupsClaim
    self.scopes = scopes
    self.signInLifetime = signInLifetime
    self.trustedCertificates = trustedCertificates
    self.proxy = proxy
    self.description = description
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.creator = creator
  }

  public init() {}
}

public struct CreateIssuerRequest: WireMessage {
  /// The issuer to create.
  public var issuer: Issuer?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(issuer: Issuer? = nil, validateOnly: Bool = false) {
    self.issuer = issuer
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetIssuerRequest: WireMessage {
  /// The name or ID of the issuer.
  public var issuer: String = ""

  public init(issuer: String = "") {
    self.issuer = issuer
  }

  public init() {}
}

public struct ListIssuersRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListIssuersResponse: WireMessage {
  /// The issuers in this page.
  public var issuers: [Issuer] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(issuers: [Issuer] = [], nextPageToken: String = "") {
    self.issuers = issuers
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct UpdateIssuerRequest: WireMessage {
  /// The new definition. Its `name` identifies the issuer.
  public var issuer: Issuer?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(issuer: Issuer? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.issuer = issuer
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteIssuerRequest: WireMessage {
  /// The name or ID of the issuer.
  public var issuer: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(issuer: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.issuer = issuer
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetSignInOptionsRequest: WireMessage {
  /// The name of an issuer whose `authorization_url` to return. The call then fails if the provider's
  /// configuration or keys cannot be read.
  public var issuer: String = ""
  /// If true, the response describes a browser login for the call's bearer token, which the caller has
  /// just generated. Repeat the call until the login is confirmed.
  public var browserLogin: Bool = false

  public init(issuer: String = "", browserLogin: Bool = false) {
    self.issuer = issuer
    self.browserLogin = browserLogin
  }

  public init() {}
}

/// The ways in which a browser can sign in.
public struct SignInOptions: WireMessage {
  /// The names of the issuers that have a client ID.
  public var issuers: [String] = []
  /// The URL that begins the code flow at the requested issuer. The client appends `redirect_uri`,
  /// `state`, `nonce`, `code_challenge` and `code_challenge_method` to its query.
  public var authorizationUrl: String = ""
  /// The login that `browser_login` asked for. It is absent until all nodes support browser logins.
  public var login: BrowserLogin?

  public init(issuers: [String] = [], authorizationUrl: String = "", login: BrowserLogin? = nil) {
    self.issuers = issuers
    self.authorizationUrl = authorizationUrl
    self.login = login
  }

  public init() {}
}

/// A request to make a program's token valid, which a user confirms at `CONSOLE_URL/login/ID`. It can be
/// confirmed once, within ten minutes.
public struct BrowserLogin: WireMessage {
  /// The ID of the login.
  public var id: String = ""
  /// The code that the user must type.
  public var code: String = ""
  /// The URL of the console. It is empty if the node knows of no console.
  public var consoleUrl: String = ""
  /// Whether the token is now valid.
  public var confirmed: Bool = false

  public init(id: String = "", code: String = "", consoleUrl: String = "", confirmed: Bool = false) {
    self.id = id
    self.code = code
    self.consoleUrl = consoleUrl
    self.confirmed = confirmed
  }

  public init() {}
}

/// A user of an issuer, or another principal that is locked out.
public struct Person: WireMessage {
  /// The person's principal.
  public var principal: String = ""
  /// The email address or name that the issuer last reported.
  public var displayName: String = ""
  /// The person's groups that had a binding at the last sign-in.
  public var groups: [String] = []
  /// The person's bindings, including those of the groups.
  public var bindings: [Binding] = []
  /// When the person last signed in through the issuer.
  public var signInTime: Instant?
  /// Whether the person is locked out.
  public var locked: Bool = false
  /// Human-readable descriptions of the schedules and tokens that outlast the person's lock-out. Only
  /// SetLockOut sets this field.
  public var leftBehind: [String] = []

  public init(principal: String = "", displayName: String = "", groups: [String] = [], bindings: [Binding] = [], signInTime: Instant? = nil, locked: Bool = false, leftBehind: [String] = []) {
    self.principal = principal
    self.displayName = displayName
    self.groups = groups
    self.bindings = bindings
    self.signInTime = signInTime
    self.locked = locked
    self.leftBehind = leftBehind
  }

  public init() {}
}

public struct SetLockOutRequest: WireMessage {
  /// A principal, or an email address. Nobody can sign in with a locked address, even if it is new to the
  /// cluster. Required.
  public var principal: String = ""
  /// True locks the principal out, and false ends the lock-out.
  public var locked: Bool = false

  public init(principal: String = "", locked: Bool = false) {
    self.principal = principal
    self.locked = locked
  }

  public init() {}
}

public struct ListPeopleRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`, by the last sign-in.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListPeopleResponse: WireMessage {
  /// The people in this page.
  public var people: [Person] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(people: [Person] = [], nextPageToken: String = "") {
    self.people = people
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct GetDisplayNamesRequest: WireMessage {
  /// The principals, at most 1,000.
  public var principals: [String] = []

  public init(principals: [String] = []) {
    self.principals = principals
  }

  public init() {}
}

/// The names to show for principals.
public struct DisplayNames: WireMessage {
  /// One name for each principal, in the order of the request. It is the user's email address if no
  /// other person has that address. Otherwise, it contains the principal.
  public var names: [String] = []

  public init(names: [String] = []) {
    self.names = names
  }

  public init() {}
}

public struct ExchangeTokenRequest: WireMessage {
  /// The SHA-256 hash of the new token's secret, as in `CreateTokenRequest`.
  public var secretHash: Bytes = []
  /// The name of the issuer. It is required with `code`. With `jwt`, the default is the oldest issuer
  /// that accepts the token and has a binding for its user.
  public var issuer: String = ""
  /// A JSON Web Token that the issuer has signed with RS256 or ES256, at most 32 KiB. It is never stored.
  public var jwt: String = ""
  /// An authorization code, which the cluster redeems at the issuer. Use this field instead of `jwt`.
  public var code: String = ""
  /// The PKCE verifier of the authorization request. Required with `code`.
  public var codeVerifier: String = ""
  /// The redirect URI of the authorization request. Required with `code`.
  public var redirectUri: String = ""
  /// The value that the token's `nonce` claim must have. Required with `code`.
  public var nonce: String = ""

  public init(secretHash: Bytes = [], issuer: String = "", jwt: String = "", code: String = "", codeVerifier: String = "", redirectUri: String = "", nonce: String = "") {
    self.secretHash = secretHash
    self.issuer = issuer
    self.jwt = jwt
    self.code = code
    self.codeVerifier = codeVerifier
    self.redirectUri = redirectUri
    self.nonce = nonce
  }

  public init() {}
}

public struct WhoAmIRequest: WireMessage {

  public init() {}
}

public struct WhoAmIResponse: WireMessage {
  /// The caller's principal.
  public var principal: String = ""
  /// How the caller was authenticated: `token`, `certificate` or `loopback`. It is empty for the
  /// principal `anonymous`.
  public var means: String = ""
  /// The caller's highest role.
  public var role: Access.Role = .unspecified
  /// The principal's bindings, including those of its groups.
  public var bindings: [Binding] = []
  /// When the caller's credential expires.
  public var expireTime: Instant?
  /// Whether access control is on.
  public var accessEnabled: Bool = false
  /// For a user of an issuer, the email address or name that the issuer reported.
  public var displayName: String = ""
  /// Whether the cluster has its own certificate authority, and can therefore enrol machines.
  public var enrolsMachines: Bool = false

  public init(principal: String = "", means: String = "", role: Access.Role = .unspecified, bindings: [Binding] = [], expireTime: Instant? = nil, accessEnabled: Bool = false, displayName: String = "", enrolsMachines: Bool = false) {
    self.principal = principal
    self.means = means
    self.role = role
    self.bindings = bindings
    self.expireTime = expireTime
    self.accessEnabled = accessEnabled
    self.displayName = displayName
    self.enrolsMachines = enrolsMachines
  }

  public init() {}
}

public struct EnableAccessRequest: WireMessage {
  /// The principal that becomes an admin. The default is `admin`.
  public var principal: String = ""
  /// The SHA-256 hash of the secret of that admin's token, as in `CreateTokenRequest`.
  public var secretHash: Bytes = []
  /// How long the admin's token is valid.
  public var lifetime: TimeSpan?

  public init(principal: String = "", secretHash: Bytes = [], lifetime: TimeSpan? = nil) {
    self.principal = principal
    self.secretHash = secretHash
    self.lifetime = lifetime
  }

  public init() {}
}

public struct DisableAccessRequest: WireMessage {

  public init() {}
}

/// Whether access control is on.
public struct AccessStatus: WireMessage {
  /// Whether access control is on.
  public var enabled: Bool = false
  /// The admin's token that EnableAccess created.
  public var token: Token?

  public init(enabled: Bool = false, token: Token? = nil) {
    self.enabled = enabled
    self.token = token
  }

  public init() {}
}

public struct CheckAccessRequest: WireMessage {
  /// The name of the method, such as `ExecuteJob` or `JobService.ExecuteJob`. Required.
  public var method: String = ""
  /// The name of the resource. Depending on the method's service, it is a job (also for schedules and
  /// executions), a queue (also for workers), a module or an event. If it is empty, the call checks
  /// whether the method is permitted for any resource.
  public var resource: String = ""
  /// The principal to check. The default is the caller, and only admins may check other principals.
  public var principal: String = ""

  public init(method: String = "", resource: String = "", principal: String = "") {
    self.method = method
    self.resource = resource
    self.principal = principal
  }

  public init() {}
}

public struct CheckAccessResponse: WireMessage {
  /// Whether the call is permitted.
  public var allowed: Bool = false
  /// The binding that permits the call.
  public var binding: String = ""
  /// The reason why the call is not permitted.
  public var reason: String = ""
  /// Whether access control is on.
  public var accessEnabled: Bool = false

  public init(allowed: Bool = false, binding: String = "", reason: String = "", accessEnabled: Bool = false) {
    self.allowed = allowed
    self.binding = binding
    self.reason = reason
    self.accessEnabled = accessEnabled
  }

  public init() {}
}

public struct GetAccessReportRequest: WireMessage {

  public init() {}
}

/// The callers and workers that access control would reject.
public struct AccessReport: WireMessage {
  /// A summary of one caller's calls in the last hour.
  public struct Caller: WireMessage {
    /// The caller's principal, or `anonymous` if it had no valid credential.
    public var principal: String = ""
    /// The caller's network address.
    public var peer: String = ""
    /// The methods that were called.
    public var methods: [String] = []
    /// The number of calls.
    public var calls: UInt64 = 0
    /// The number of streams that are still open.
    public var openStreams: UInt32 = 0

    public init(principal: String = "", peer: String = "", methods: [String] = [], calls: UInt64 = 0, openStreams: UInt32 = 0) {
      self.principal = principal
      self.peer = peer
      self.methods = methods
      self.calls = calls
      self.openStreams = openStreams
    }

    public init() {}
  }

  /// A worker's session.
  public struct Session: WireMessage {
    /// The name of the worker.
    public var worker: String = ""
    /// The principal that opened the session.
    public var principal: String = ""
    /// The worker's host.
    public var host: String = ""

    public init(worker: String = "", principal: String = "", host: String = "") {
      self.worker = worker
      self.principal = principal
      self.host = host
    }

    public init() {}
  }

  /// Whether access control is on.
  public var enabled: Bool = false
  /// The callers of the last hour that had no valid credential or lacked a role.
  public var callers: [AccessReport.Caller] = []
  /// The workers that lack the worker role.
  public var workers: [AccessReport.Session] = []
  /// The nodes that did not respond, and whose callers are therefore missing from the report.
  public var silentNodes: [String] = []
  /// The reasons why access control cannot be turned on.
  public var obstacles: [String] = []

  public init(enabled: Bool = false, callers: [AccessReport.Caller] = [], workers: [AccessReport.Session] = [], silentNodes: [String] = [], obstacles: [String] = []) {
    self.enabled = enabled
    self.callers = callers
    self.workers = workers
    self.silentNodes = silentNodes
    self.obstacles = obstacles
  }

  public init() {}
}

/// A record of a change, or of rejected calls.
public struct AuditEvent: WireMessage {
  /// The unique ID of the audit event.
  public var id: String = ""
  /// When the audit event was recorded.
  public var time: Instant?
  /// The principal that made the call.
  public var principal: String = ""
  /// The method that was called.
  public var method: String = ""
  /// The resource that the call was about.
  public var subject: String = ""
  /// The gRPC status code of the call.
  public var code: UInt32 = 0
  /// The machine-readable reason, if the call failed.
  public var reason: String = ""
  /// The caller's network address.
  public var peer: String = ""
  /// The note or reason that the caller gave, or further details.
  public var note: String = ""
  /// The number of equal calls that this audit event covers.
  public var count: UInt64 = 0
  /// For a user of an issuer, the email address or name that the user had at the time.
  public var displayName: String = ""
  /// The settings that the call changed, or the values of the work that it started or approved.
  /// Passwords are masked.
  public var changes: [FieldChange] = []
  /// The ID of the execution that the call started or acted on, if there is only one.
  public var execution: String = ""
  /// Whether some values were too large to record, and are shortened or missing in `changes`.
  public var truncated: Bool = false

  public init(id: String = "", time: Instant? = nil, principal: String = "", method: String = "", subject: String = "", code: UInt32 = 0, reason: String = "", peer: String = "", note: String = "", count: UInt64 = 0, displayName: String = "", changes: [FieldChange] = [], execution: String = "", truncated: Bool = false) {
    self.id = id
    self.time = time
    self.principal = principal
    self.method = method
    self.subject = subject
    self.code = code
    self.reason = reason
    self.peer = peer
    self.note = note
    self.count = count
    self.displayName = displayName
    self.changes = changes
    self.execution = execution
    self.truncated = truncated
  }

  public init() {}
}

public struct ListAuditEventsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListAuditEventsResponse: WireMessage {
  /// The audit events in this page.
  public var events: [AuditEvent] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// Set if the search stopped before it had filled the page.
  public var note: ListNote?

  public init(events: [AuditEvent] = [], nextPageToken: String = "", note: ListNote? = nil) {
    self.events = events
    self.nextPageToken = nextPageToken
    self.note = note
  }

  public init() {}
}

/// A group of people that shares the cluster with others. It owns every module, queue, pool, event and
/// consumer whose name is the team's name, alone or followed by a dot, and the jobs of those modules. It
/// also manages secrets named `TEAM/...`. Its jobs use nothing else, unless that is given to the team.
public struct Team: WireMessage {
  /// How a sync of the team's job files ended.
  public struct Sync: WireMessage {
    /// Output only. When the sync ended.
    public var time: Instant?
    /// The commit that was applied, at most 128 bytes.
    public var commit: String = ""
    /// Why the sync failed, at most 4,096 bytes. It is empty after a successful sync.
    public var error: String = ""

    public init(time: Instant? = nil, commit: String = "", error: String = "") {
      self.time = time
      self.commit = commit
      self.error = error
    }

    public init() {}
  }

  /// What a team owns, and the shared hosts. Each list has at most 1,000 names.
  public struct Reach: WireMessage {
    /// The team's modules.
    public var modules: [String] = []
    /// The team's own queues.
    public var queues: [String] = []
    /// The team's own pools.
    public var pools: [String] = []
    /// The secrets that are limited to the team's modules.
    public var secrets: [String] = []
    /// The hosts that every team can use.
    public var sharedHosts: [String] = []
    /// The connected workers whose role names the team or one of its modules.
    public var workers: [String] = []
    /// The team's jobs.
    public var jobs: [String] = []

    public init(modules: [String] = [], queues: [String] = [], pools: [String] = [], secrets: [String] = [], sharedHosts: [String] = [], workers: [String] = [], jobs: [String] = []) {
      self.modules = modules
      self.queues = queues
      self.pools = pools
      self.secrets = secrets
      self.sharedHosts = sharedHosts
      self.workers = workers
      self.jobs = jobs
    }

    public init() {}
  }

  /// The name of the team: at most 32 lower-case letters, digits, dashes and underscores. Required.
  public var name: String = ""
  /// Output only. The unique ID of the team.
  public var id: String = ""
  /// Output only. The version of the team, which increases with each update.
  public var version: UInt64 = 0
  /// A description of the team.
  public var description: String = ""
  /// The principals that have the operator role for the team. If the cluster has only one issuer,
  /// `group:NAME` means that issuer's group.
  public var operators: [String] = []
  /// The principals that have the approver role for the team. If there are any, the team's operators
  /// cannot approve its runs.
  public var approvers: [String] = []
  /// The principals that have the viewer role for the team.
  public var viewers: [String] = []
  /// The principals that may sync the team's job files, whose owner is `team/NAME`.
  public var syncers: [String] = []
  /// The hosts that are given to the team.
  public var hosts: [String] = []
  /// The queues outside the team that its jobs may use.
  public var queues: [String] = []
  /// The pools outside the team that its jobs may claim.
  public var pools: [String] = []
  /// Patterns of the events outside the team that its jobs may listen to.
  public var listens: [String] = []
  /// Patterns of the events outside the team that its jobs and hooks may emit.
  public var emits: [String] = []
  /// The secrets without `modules` that the team's jobs and hooks may use.
  public var secrets: [String] = []
  /// The jobs outside the team that its steps and handlers may start.
  public var jobs: [String] = []
  /// Output only. When the team was created.
  public var createTime: Instant?
  /// Output only. When the team was last changed.
  public var updateTime: Instant?
  /// Labels for finding the team in lists.
  public var labels: [Label] = []
  /// Output only. The principal that created the team.
  public var creator: String = ""
  /// Output only. The last sync of the team's job files.
  public var lastSync: Team.Sync? {
    get { lastSyncBox?.value }
    set { lastSyncBox = newValue.map { Box($0) } }
  }
  private var lastSyncBox: Box<Team.Sync>?
  /// Output only. What the team can use besides what it was given. Only GetTeam sets this field.
  public var reach: Team.Reach? {
    get { reachBox?.value }
    set { reachBox = newValue.map { Box($0) } }
  }
  private var reachBox: Box<Team.Reach>?
  /// Output only. Human-readable warnings about the team or the request.
  public var warnings: [String] = []
  /// Output only. Whether an approver's role was revoked since `approvers` was last set. The team's
  /// operators then cannot approve, even if no approver is left.
  public var lostApprover: Bool = false

  public init(name: String = "", id: String = "", version: UInt64 = 0, description: String = "", operators: [String] = [], approvers: [String] = [], viewers: [String] = [], syncers: [String] = [], hosts: [String] = [], queues: [String] = [], pools: [String] = [], listens: [String] = [], emits: [String] = [], secrets: [String] = [], jobs: [String] = [], createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], creator: String = "", lastSync: Team.Sync? = nil, reach: Team.Reach? = nil, warnings: [String] = [], lostApprover: Bool = false) {
    self.name = name
    self.id = id
    self.version = version
    self.description = description
    self.operators = operators
    self.approvers = approvers
    self.viewers = viewers
    self.syncers = syncers
    self.hosts = hosts
    self.queues = queues
    self.pools = pools
    self.listens = listens
    self.emits = emits
    self.secrets = secrets
    self.jobs = jobs
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.creator = creator
    self.warnings = warnings
    self.lostApprover = lostApprover
    self.lastSyncBox = lastSync.map { Box($0) }
    self.reachBox = reach.map { Box($0) }
  }

  public init() {}
}

public struct CreateTeamRequest: WireMessage {
  /// The team to create.
  public var team: Team?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(team: Team? = nil, validateOnly: Bool = false) {
    self.team = team
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetTeamRequest: WireMessage {
  /// The name or ID of the team.
  public var team: String = ""

  public init(team: String = "") {
    self.team = team
  }

  public init() {}
}

public struct ListTeamsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListTeamsResponse: WireMessage {
  /// The teams in this page.
  public var teams: [Team] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(teams: [Team] = [], nextPageToken: String = "") {
    self.teams = teams
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct UpdateTeamRequest: WireMessage {
  /// The new definition. Its `name` identifies the team.
  public var team: Team?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(team: Team? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.team = team
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteTeamRequest: WireMessage {
  /// The name or ID of the team.
  public var team: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(team: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.team = team
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct RecordSyncRequest: WireMessage {
  /// The name of the team.
  public var team: String = ""
  /// How the sync ended.
  public var sync: Team.Sync?

  public init(team: String = "", sync: Team.Sync? = nil) {
    self.team = team
    self.sync = sync
  }

  public init() {}
}


extension Token: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Token
  public static var typeName: String { "carillon.v1.Token" }
  public static var rules: MessageRules { MessageRules(30) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__token()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
    if unsafe c.pointee.expire_time != nil { self.expireTime = try unsafe Reading.instant(c.pointee.expire_time, "expire_time") }
    if unsafe c.pointee.subject.len > 0 { self.subject = try unsafe Reading.text(c.pointee.subject, "subject") }
    if unsafe c.pointee.previous_expire_time != nil { self.previousExpireTime = try unsafe Reading.instant(c.pointee.previous_expire_time, "previous_expire_time") }
    if unsafe c.pointee.parent.len > 0 { self.parent = try unsafe Reading.text(c.pointee.parent, "parent") }
    self.fixedExpiry = unsafe c.pointee.fixed_expiry != 0
    self.renewable = unsafe c.pointee.renewable != 0
    if unsafe c.pointee.renew_time != nil { self.renewTime = try unsafe Reading.instant(c.pointee.renew_time, "renew_time") }
    if unsafe c.pointee.display_name.len > 0 { self.displayName = try unsafe Reading.text(c.pointee.display_name, "display_name") }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.machine != nil {
      self.machine = try unsafe Reading.message(c.pointee.machine, "machine")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__token__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
    if let expireTime {
      unsafe c.pointee.expire_time = Writing.instant(expireTime)
    }
    if !subject.isEmpty {
      unsafe c.pointee.subject = Writing.bytes(subject)
    }
    if let previousExpireTime {
      unsafe c.pointee.previous_expire_time = Writing.instant(previousExpireTime)
    }
    if !parent.isEmpty {
      unsafe c.pointee.parent = Writing.bytes(parent)
    }
    unsafe c.pointee.fixed_expiry = fixedExpiry ? 1 : 0
    unsafe c.pointee.renewable = renewable ? 1 : 0
    if let renewTime {
      unsafe c.pointee.renew_time = Writing.instant(renewTime)
    }
    if !displayName.isEmpty {
      unsafe c.pointee.display_name = Writing.bytes(displayName)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if let machine {
      unsafe c.pointee.machine = Writing.message(machine)
    }
  }
}

extension Machine: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Machine
  public static var typeName: String { "carillon.v1.Machine" }
  public static var rules: MessageRules { MessageRules(31) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__machine()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.kind = Machine.Kind(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.kind.rawValue))
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    self.ticket = unsafe c.pointee.ticket != 0
    self.replacesLiveMember = unsafe c.pointee.replaces_live_member != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__machine__init(c)
    unsafe c.pointee.kind = .init(rawValue: .init(truncatingIfNeeded: kind.rawValue))
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Machine__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__machine__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    unsafe c.pointee.ticket = ticket ? 1 : 0
    unsafe c.pointee.replaces_live_member = replacesLiveMember ? 1 : 0
  }
}

extension EnrolRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EnrolRequest
  public static var typeName: String { "carillon.v1.EnrolRequest" }
  public static var rules: MessageRules { MessageRules(32) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__enrol_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.ticket.len > 0 { self.ticket = try unsafe Reading.text(c.pointee.ticket, "ticket") }
    if unsafe c.pointee.public_key.len > 0 { self.publicKey = unsafe Reading.bytes(c.pointee.public_key) }
    if unsafe c.pointee.n_hosts > 0 {
      self.hosts = try unsafe Reading.texts(c.pointee.n_hosts, c.pointee.hosts, "hosts")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__enrol_request__init(c)
    if !ticket.isEmpty {
      unsafe c.pointee.ticket = Writing.bytes(ticket)
    }
    if !publicKey.isEmpty {
      unsafe c.pointee.public_key = Writing.bytes(publicKey)
    }
    if !hosts.isEmpty {
      unsafe c.pointee.n_hosts = hosts.count
      unsafe c.pointee.hosts = Writing.all(hosts)
    }
  }
}

extension EnrolResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EnrolResponse
  public static var typeName: String { "carillon.v1.EnrolResponse" }
  public static var rules: MessageRules { MessageRules(33) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__enrol_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.certificate.len > 0 { self.certificate = try unsafe Reading.text(c.pointee.certificate, "certificate") }
    if unsafe c.pointee.machine != nil {
      self.machine = try unsafe Reading.message(c.pointee.machine, "machine")
    }
    if unsafe c.pointee.authority.len > 0 { self.authority = try unsafe Reading.text(c.pointee.authority, "authority") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__enrol_response__init(c)
    if !certificate.isEmpty {
      unsafe c.pointee.certificate = Writing.bytes(certificate)
    }
    if let machine {
      unsafe c.pointee.machine = Writing.message(machine)
    }
    if !authority.isEmpty {
      unsafe c.pointee.authority = Writing.bytes(authority)
    }
  }
}

extension ReplaceAuthorityRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReplaceAuthorityRequest
  public static var typeName: String { "carillon.v1.ReplaceAuthorityRequest" }
  public static var rules: MessageRules { MessageRules(34) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__replace_authority_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.private_key.len > 0 { self.privateKey = try unsafe Reading.text(c.pointee.private_key, "private_key") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__replace_authority_request__init(c)
    if !privateKey.isEmpty {
      unsafe c.pointee.private_key = Writing.bytes(privateKey)
    }
  }
}

extension ReplaceAuthorityResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReplaceAuthorityResponse
  public static var typeName: String { "carillon.v1.ReplaceAuthorityResponse" }
  public static var rules: MessageRules { MessageRules(35) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__replace_authority_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.authority.len > 0 { self.authority = try unsafe Reading.text(c.pointee.authority, "authority") }
    if unsafe c.pointee.n_pending_nodes > 0 {
      self.pendingNodes = try unsafe Reading.texts(c.pointee.n_pending_nodes, c.pointee.pending_nodes, "pending_nodes")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__replace_authority_response__init(c)
    if !authority.isEmpty {
      unsafe c.pointee.authority = Writing.bytes(authority)
    }
    if !pendingNodes.isEmpty {
      unsafe c.pointee.n_pending_nodes = pendingNodes.count
      unsafe c.pointee.pending_nodes = Writing.all(pendingNodes)
    }
  }
}

extension CreateTokenRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateTokenRequest
  public static var typeName: String { "carillon.v1.CreateTokenRequest" }
  public static var rules: MessageRules { MessageRules(36) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_token_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.token != nil {
      self.token = try unsafe Reading.message(c.pointee.token, "token")
    }
    if unsafe c.pointee.lifetime != nil { self.lifetime = try unsafe Reading.timeout(c.pointee.lifetime, "lifetime") }
    if unsafe c.pointee.secret_hash.len > 0 { self.secretHash = unsafe Reading.bytes(c.pointee.secret_hash) }
    if unsafe c.pointee.binding != nil {
      self.binding = try unsafe Reading.message(c.pointee.binding, "binding")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_token_request__init(c)
    if let token {
      unsafe c.pointee.token = Writing.message(token)
    }
    if let lifetime {
      unsafe c.pointee.lifetime = Writing.timeout(lifetime)
    }
    if !secretHash.isEmpty {
      unsafe c.pointee.secret_hash = Writing.bytes(secretHash)
    }
    if let binding {
      unsafe c.pointee.binding = Writing.message(binding)
    }
  }
}

extension CreateTokenResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateTokenResponse
  public static var typeName: String { "carillon.v1.CreateTokenResponse" }
  public static var rules: MessageRules { MessageRules(37) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_token_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.token != nil {
      self.token = try unsafe Reading.message(c.pointee.token, "token")
    }
    if unsafe c.pointee.secret.len > 0 { self.secret = try unsafe Reading.text(c.pointee.secret, "secret") }
    if unsafe c.pointee.binding != nil {
      self.binding = try unsafe Reading.message(c.pointee.binding, "binding")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_token_response__init(c)
    if let token {
      unsafe c.pointee.token = Writing.message(token)
    }
    if !secret.isEmpty {
      unsafe c.pointee.secret = Writing.bytes(secret)
    }
    if let binding {
      unsafe c.pointee.binding = Writing.message(binding)
    }
  }
}

extension ListTokensRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListTokensRequest
  public static var typeName: String { "carillon.v1.ListTokensRequest" }
  public static var rules: MessageRules { MessageRules(38) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_tokens_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_tokens_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
  }
}

extension ListTokensResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListTokensResponse
  public static var typeName: String { "carillon.v1.ListTokensResponse" }
  public static var rules: MessageRules { MessageRules(39) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_tokens_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_tokens > 0 {
      self.tokens = try unsafe Reading.messages(c.pointee.n_tokens, c.pointee.tokens, "tokens")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_tokens_response__init(c)
    if !tokens.isEmpty {
      unsafe c.pointee.n_tokens = tokens.count
      unsafe c.pointee.tokens = Writing.messages(tokens)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension RotateTokenRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RotateTokenRequest
  public static var typeName: String { "carillon.v1.RotateTokenRequest" }
  public static var rules: MessageRules { MessageRules(40) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__rotate_token_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.token.len > 0 { self.token = try unsafe Reading.text(c.pointee.token, "token") }
    if unsafe c.pointee.overlap != nil { self.overlap = try unsafe Reading.timeout(c.pointee.overlap, "overlap") }
    if unsafe c.pointee.lifetime != nil { self.lifetime = try unsafe Reading.timeout(c.pointee.lifetime, "lifetime") }
    if unsafe c.pointee.secret_hash.len > 0 { self.secretHash = unsafe Reading.bytes(c.pointee.secret_hash) }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__rotate_token_request__init(c)
    if !token.isEmpty {
      unsafe c.pointee.token = Writing.bytes(token)
    }
    if let overlap {
      unsafe c.pointee.overlap = Writing.timeout(overlap)
    }
    if let lifetime {
      unsafe c.pointee.lifetime = Writing.timeout(lifetime)
    }
    if !secretHash.isEmpty {
      unsafe c.pointee.secret_hash = Writing.bytes(secretHash)
    }
  }
}

extension RevokeTokenRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RevokeTokenRequest
  public static var typeName: String { "carillon.v1.RevokeTokenRequest" }
  public static var rules: MessageRules { MessageRules(41) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__revoke_token_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.token.len > 0 { self.token = try unsafe Reading.text(c.pointee.token, "token") }
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__revoke_token_request__init(c)
    if !token.isEmpty {
      unsafe c.pointee.token = Writing.bytes(token)
    }
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
  }
}

extension Binding: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Binding
  public static var typeName: String { "carillon.v1.Binding" }
  public static var rules: MessageRules { MessageRules(42) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__binding()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
    self.role = Access.Role(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.role.rawValue))
    if unsafe c.pointee.n_modules > 0 {
      self.modules = try unsafe Reading.texts(c.pointee.n_modules, c.pointee.modules, "modules")
    }
    if unsafe c.pointee.n_names > 0 {
      self.names = try unsafe Reading.texts(c.pointee.n_names, c.pointee.names, "names")
    }
    if unsafe c.pointee.n_queues > 0 {
      self.queues = try unsafe Reading.texts(c.pointee.n_queues, c.pointee.queues, "queues")
    }
    if unsafe c.pointee.quota != nil {
      self.quota = try unsafe Reading.message(c.pointee.quota, "quota")
    }
    if unsafe c.pointee.owner.len > 0 { self.owner = try unsafe Reading.text(c.pointee.owner, "owner") }
    if unsafe c.pointee.team.len > 0 { self.team = try unsafe Reading.text(c.pointee.team, "team") }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__binding__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
    unsafe c.pointee.role = .init(rawValue: .init(truncatingIfNeeded: role.rawValue))
    if !modules.isEmpty {
      unsafe c.pointee.n_modules = modules.count
      unsafe c.pointee.modules = Writing.all(modules)
    }
    if !names.isEmpty {
      unsafe c.pointee.n_names = names.count
      unsafe c.pointee.names = Writing.all(names)
    }
    if !queues.isEmpty {
      unsafe c.pointee.n_queues = queues.count
      unsafe c.pointee.queues = Writing.all(queues)
    }
    if let quota {
      unsafe c.pointee.quota = Writing.message(quota)
    }
    if !owner.isEmpty {
      unsafe c.pointee.owner = Writing.bytes(owner)
    }
    if !team.isEmpty {
      unsafe c.pointee.team = Writing.bytes(team)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
  }
}

extension Binding.Quota: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Binding__Quota
  public static var typeName: String { "carillon.v1.Binding.Quota" }
  public static var rules: MessageRules { MessageRules(43) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__binding__quota()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.callsPerSecond = unsafe c.pointee.calls_per_second
    self.streams = unsafe c.pointee.streams
    self.bytesPerSecond = unsafe c.pointee.bytes_per_second
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__binding__quota__init(c)
    unsafe c.pointee.calls_per_second = callsPerSecond
    unsafe c.pointee.streams = streams
    unsafe c.pointee.bytes_per_second = bytesPerSecond
  }
}

extension CreateBindingRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateBindingRequest
  public static var typeName: String { "carillon.v1.CreateBindingRequest" }
  public static var rules: MessageRules { MessageRules(44) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_binding_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.binding != nil {
      self.binding = try unsafe Reading.message(c.pointee.binding, "binding")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_binding_request__init(c)
    if let binding {
      unsafe c.pointee.binding = Writing.message(binding)
    }
  }
}

extension ListBindingsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListBindingsRequest
  public static var typeName: String { "carillon.v1.ListBindingsRequest" }
  public static var rules: MessageRules { MessageRules(45) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_bindings_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_bindings_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
  }
}

extension ListBindingsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListBindingsResponse
  public static var typeName: String { "carillon.v1.ListBindingsResponse" }
  public static var rules: MessageRules { MessageRules(46) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_bindings_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_bindings > 0 {
      self.bindings = try unsafe Reading.messages(c.pointee.n_bindings, c.pointee.bindings, "bindings")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_bindings_response__init(c)
    if !bindings.isEmpty {
      unsafe c.pointee.n_bindings = bindings.count
      unsafe c.pointee.bindings = Writing.messages(bindings)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension DeleteBindingRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteBindingRequest
  public static var typeName: String { "carillon.v1.DeleteBindingRequest" }
  public static var rules: MessageRules { MessageRules(47) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_binding_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.binding.len > 0 { self.binding = try unsafe Reading.text(c.pointee.binding, "binding") }
    self.expectedVersion = unsafe c.pointee.expected_version
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_binding_request__init(c)
    if !binding.isEmpty {
      unsafe c.pointee.binding = Writing.bytes(binding)
    }
    unsafe c.pointee.expected_version = expectedVersion
  }
}

extension SignInRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SignInRequest
  public static var typeName: String { "carillon.v1.SignInRequest" }
  public static var rules: MessageRules { MessageRules(48) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__sign_in_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.secret_hash.len > 0 { self.secretHash = unsafe Reading.bytes(c.pointee.secret_hash) }
    self.ticket = unsafe c.pointee.ticket != 0
    if unsafe c.pointee.login.len > 0 { self.login = try unsafe Reading.text(c.pointee.login, "login") }
    if unsafe c.pointee.login_code.len > 0 { self.loginCode = try unsafe Reading.text(c.pointee.login_code, "login_code") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__sign_in_request__init(c)
    if !secretHash.isEmpty {
      unsafe c.pointee.secret_hash = Writing.bytes(secretHash)
    }
    unsafe c.pointee.ticket = ticket ? 1 : 0
    if !login.isEmpty {
      unsafe c.pointee.login = Writing.bytes(login)
    }
    if !loginCode.isEmpty {
      unsafe c.pointee.login_code = Writing.bytes(loginCode)
    }
  }
}

extension SignOutRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SignOutRequest
  public static var typeName: String { "carillon.v1.SignOutRequest" }
  public static var rules: MessageRules { MessageRules(49) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__sign_out_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ _: UnsafePointer<Carrier>) throws(MessageError) {
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__sign_out_request__init(c)
  }
}

extension Issuer: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Issuer
  public static var typeName: String { "carillon.v1.Issuer" }
  public static var rules: MessageRules { MessageRules(50) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__issuer()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.url.len > 0 { self.url = try unsafe Reading.text(c.pointee.url, "url") }
    if unsafe c.pointee.client_id.len > 0 { self.clientId = try unsafe Reading.text(c.pointee.client_id, "client_id") }
    if unsafe c.pointee.client_secret_name.len > 0 { self.clientSecretName = try unsafe Reading.text(c.pointee.client_secret_name, "client_secret_name") }
    if unsafe c.pointee.audience.len > 0 { self.audience = try unsafe Reading.text(c.pointee.audience, "audience") }
    if unsafe c.pointee.n_bound_claims > 0 {
      self.boundClaims = try unsafe Reading.labels(c.pointee.n_bound_claims, "bound_claims") { place in unsafe (c.pointee.bound_claims[place]?.pointee.key, c.pointee.bound_claims[place]?.pointee.value) }
    }
    if unsafe c.pointee.groups_claim.len > 0 { self.groupsClaim = try unsafe Reading.text(c.pointee.groups_claim, "groups_claim") }
    if unsafe c.pointee.n_scopes > 0 {
      self.scopes = try unsafe Reading.texts(c.pointee.n_scopes, c.pointee.scopes, "scopes")
    }
    if unsafe c.pointee.sign_in_lifetime != nil { self.signInLifetime = try unsafe Reading.timeout(c.pointee.sign_in_lifetime, "sign_in_lifetime") }
    if unsafe c.pointee.trusted_certificates.len > 0 { self.trustedCertificates = try unsafe Reading.text(c.pointee.trusted_certificates, "trusted_certificates") }
    if unsafe c.pointee.proxy.len > 0 { self.proxy = try unsafe Reading.text(c.pointee.proxy, "proxy") }
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__issuer__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    if !url.isEmpty {
      unsafe c.pointee.url = Writing.bytes(url)
    }
    if !clientId.isEmpty {
      unsafe c.pointee.client_id = Writing.bytes(clientId)
    }
    if !clientSecretName.isEmpty {
      unsafe c.pointee.client_secret_name = Writing.bytes(clientSecretName)
    }
    if !audience.isEmpty {
      unsafe c.pointee.audience = Writing.bytes(audience)
    }
    if !boundClaims.isEmpty {
      unsafe c.pointee.n_bound_claims = boundClaims.count
      unsafe c.pointee.bound_claims = Writing.labels(boundClaims, Carillon__V1__Issuer__BoundClaimsEntry.self) { entry, key, value in
        unsafe carillon__v1__issuer__bound_claims_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !groupsClaim.isEmpty {
      unsafe c.pointee.groups_claim = Writing.bytes(groupsClaim)
    }
    if !scopes.isEmpty {
      unsafe c.pointee.n_scopes = scopes.count
      unsafe c.pointee.scopes = Writing.all(scopes)
    }
    if let signInLifetime {
      unsafe c.pointee.sign_in_lifetime = Writing.timeout(signInLifetime)
    }
    if !trustedCertificates.isEmpty {
      unsafe c.pointee.trusted_certificates = Writing.bytes(trustedCertificates)
    }
    if !proxy.isEmpty {
      unsafe c.pointee.proxy = Writing.bytes(proxy)
    }
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Issuer__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__issuer__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
  }
}

extension CreateIssuerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateIssuerRequest
  public static var typeName: String { "carillon.v1.CreateIssuerRequest" }
  public static var rules: MessageRules { MessageRules(51) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_issuer_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.issuer != nil {
      self.issuer = try unsafe Reading.message(c.pointee.issuer, "issuer")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_issuer_request__init(c)
    if let issuer {
      unsafe c.pointee.issuer = Writing.message(issuer)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetIssuerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetIssuerRequest
  public static var typeName: String { "carillon.v1.GetIssuerRequest" }
  public static var rules: MessageRules { MessageRules(52) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_issuer_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.issuer.len > 0 { self.issuer = try unsafe Reading.text(c.pointee.issuer, "issuer") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_issuer_request__init(c)
    if !issuer.isEmpty {
      unsafe c.pointee.issuer = Writing.bytes(issuer)
    }
  }
}

extension ListIssuersRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListIssuersRequest
  public static var typeName: String { "carillon.v1.ListIssuersRequest" }
  public static var rules: MessageRules { MessageRules(53) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_issuers_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_issuers_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
  }
}

extension ListIssuersResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListIssuersResponse
  public static var typeName: String { "carillon.v1.ListIssuersResponse" }
  public static var rules: MessageRules { MessageRules(54) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_issuers_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_issuers > 0 {
      self.issuers = try unsafe Reading.messages(c.pointee.n_issuers, c.pointee.issuers, "issuers")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_issuers_response__init(c)
    if !issuers.isEmpty {
      unsafe c.pointee.n_issuers = issuers.count
      unsafe c.pointee.issuers = Writing.messages(issuers)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension UpdateIssuerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateIssuerRequest
  public static var typeName: String { "carillon.v1.UpdateIssuerRequest" }
  public static var rules: MessageRules { MessageRules(55) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_issuer_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.issuer != nil {
      self.issuer = try unsafe Reading.message(c.pointee.issuer, "issuer")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_issuer_request__init(c)
    if let issuer {
      unsafe c.pointee.issuer = Writing.message(issuer)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteIssuerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteIssuerRequest
  public static var typeName: String { "carillon.v1.DeleteIssuerRequest" }
  public static var rules: MessageRules { MessageRules(56) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_issuer_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.issuer.len > 0 { self.issuer = try unsafe Reading.text(c.pointee.issuer, "issuer") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_issuer_request__init(c)
    if !issuer.isEmpty {
      unsafe c.pointee.issuer = Writing.bytes(issuer)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetSignInOptionsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetSignInOptionsRequest
  public static var typeName: String { "carillon.v1.GetSignInOptionsRequest" }
  public static var rules: MessageRules { MessageRules(57) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_sign_in_options_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.issuer.len > 0 { self.issuer = try unsafe Reading.text(c.pointee.issuer, "issuer") }
    self.browserLogin = unsafe c.pointee.browser_login != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_sign_in_options_request__init(c)
    if !issuer.isEmpty {
      unsafe c.pointee.issuer = Writing.bytes(issuer)
    }
    unsafe c.pointee.browser_login = browserLogin ? 1 : 0
  }
}

extension SignInOptions: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SignInOptions
  public static var typeName: String { "carillon.v1.SignInOptions" }
  public static var rules: MessageRules { MessageRules(58) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__sign_in_options()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_issuers > 0 {
      self.issuers = try unsafe Reading.texts(c.pointee.n_issuers, c.pointee.issuers, "issuers")
    }
    if unsafe c.pointee.authorization_url.len > 0 { self.authorizationUrl = try unsafe Reading.text(c.pointee.authorization_url, "authorization_url") }
    if unsafe c.pointee.login != nil {
      self.login = try unsafe Reading.message(c.pointee.login, "login")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__sign_in_options__init(c)
    if !issuers.isEmpty {
      unsafe c.pointee.n_issuers = issuers.count
      unsafe c.pointee.issuers = Writing.all(issuers)
    }
    if !authorizationUrl.isEmpty {
      unsafe c.pointee.authorization_url = Writing.bytes(authorizationUrl)
    }
    if let login {
      unsafe c.pointee.login = Writing.message(login)
    }
  }
}

extension BrowserLogin: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__BrowserLogin
  public static var typeName: String { "carillon.v1.BrowserLogin" }
  public static var rules: MessageRules { MessageRules(59) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__browser_login()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    if unsafe c.pointee.code.len > 0 { self.code = try unsafe Reading.text(c.pointee.code, "code") }
    if unsafe c.pointee.console_url.len > 0 { self.consoleUrl = try unsafe Reading.text(c.pointee.console_url, "console_url") }
    self.confirmed = unsafe c.pointee.confirmed != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__browser_login__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    if !code.isEmpty {
      unsafe c.pointee.code = Writing.bytes(code)
    }
    if !consoleUrl.isEmpty {
      unsafe c.pointee.console_url = Writing.bytes(consoleUrl)
    }
    unsafe c.pointee.confirmed = confirmed ? 1 : 0
  }
}

extension Person: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Person
  public static var typeName: String { "carillon.v1.Person" }
  public static var rules: MessageRules { MessageRules(60) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__person()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
    if unsafe c.pointee.display_name.len > 0 { self.displayName = try unsafe Reading.text(c.pointee.display_name, "display_name") }
    if unsafe c.pointee.n_groups > 0 {
      self.groups = try unsafe Reading.texts(c.pointee.n_groups, c.pointee.groups, "groups")
    }
    if unsafe c.pointee.n_bindings > 0 {
      self.bindings = try unsafe Reading.messages(c.pointee.n_bindings, c.pointee.bindings, "bindings")
    }
    if unsafe c.pointee.sign_in_time != nil { self.signInTime = try unsafe Reading.instant(c.pointee.sign_in_time, "sign_in_time") }
    self.locked = unsafe c.pointee.locked != 0
    if unsafe c.pointee.n_left_behind > 0 {
      self.leftBehind = try unsafe Reading.texts(c.pointee.n_left_behind, c.pointee.left_behind, "left_behind")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__person__init(c)
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
    if !displayName.isEmpty {
      unsafe c.pointee.display_name = Writing.bytes(displayName)
    }
    if !groups.isEmpty {
      unsafe c.pointee.n_groups = groups.count
      unsafe c.pointee.groups = Writing.all(groups)
    }
    if !bindings.isEmpty {
      unsafe c.pointee.n_bindings = bindings.count
      unsafe c.pointee.bindings = Writing.messages(bindings)
    }
    if let signInTime {
      unsafe c.pointee.sign_in_time = Writing.instant(signInTime)
    }
    unsafe c.pointee.locked = locked ? 1 : 0
    if !leftBehind.isEmpty {
      unsafe c.pointee.n_left_behind = leftBehind.count
      unsafe c.pointee.left_behind = Writing.all(leftBehind)
    }
  }
}

extension SetLockOutRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SetLockOutRequest
  public static var typeName: String { "carillon.v1.SetLockOutRequest" }
  public static var rules: MessageRules { MessageRules(61) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__set_lock_out_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
    self.locked = unsafe c.pointee.locked != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__set_lock_out_request__init(c)
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
    unsafe c.pointee.locked = locked ? 1 : 0
  }
}

extension ListPeopleRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListPeopleRequest
  public static var typeName: String { "carillon.v1.ListPeopleRequest" }
  public static var rules: MessageRules { MessageRules(62) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_people_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_people_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
  }
}

extension ListPeopleResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListPeopleResponse
  public static var typeName: String { "carillon.v1.ListPeopleResponse" }
  public static var rules: MessageRules { MessageRules(63) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_people_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_people > 0 {
      self.people = try unsafe Reading.messages(c.pointee.n_people, c.pointee.people, "people")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_people_response__init(c)
    if !people.isEmpty {
      unsafe c.pointee.n_people = people.count
      unsafe c.pointee.people = Writing.messages(people)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension GetDisplayNamesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetDisplayNamesRequest
  public static var typeName: String { "carillon.v1.GetDisplayNamesRequest" }
  public static var rules: MessageRules { MessageRules(64) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_display_names_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_principals > 0 {
      self.principals = try unsafe Reading.texts(c.pointee.n_principals, c.pointee.principals, "principals")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_display_names_request__init(c)
    if !principals.isEmpty {
      unsafe c.pointee.n_principals = principals.count
      unsafe c.pointee.principals = Writing.all(principals)
    }
  }
}

extension DisplayNames: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DisplayNames
  public static var typeName: String { "carillon.v1.DisplayNames" }
  public static var rules: MessageRules { MessageRules(65) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__display_names()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_names > 0 {
      self.names = try unsafe Reading.texts(c.pointee.n_names, c.pointee.names, "names")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__display_names__init(c)
    if !names.isEmpty {
      unsafe c.pointee.n_names = names.count
      unsafe c.pointee.names = Writing.all(names)
    }
  }
}

extension ExchangeTokenRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExchangeTokenRequest
  public static var typeName: String { "carillon.v1.ExchangeTokenRequest" }
  public static var rules: MessageRules { MessageRules(66) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__exchange_token_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.secret_hash.len > 0 { self.secretHash = unsafe Reading.bytes(c.pointee.secret_hash) }
    if unsafe c.pointee.issuer.len > 0 { self.issuer = try unsafe Reading.text(c.pointee.issuer, "issuer") }
    if unsafe c.pointee.jwt.len > 0 { self.jwt = try unsafe Reading.text(c.pointee.jwt, "jwt") }
    if unsafe c.pointee.code.len > 0 { self.code = try unsafe Reading.text(c.pointee.code, "code") }
    if unsafe c.pointee.code_verifier.len > 0 { self.codeVerifier = try unsafe Reading.text(c.pointee.code_verifier, "code_verifier") }
    if unsafe c.pointee.redirect_uri.len > 0 { self.redirectUri = try unsafe Reading.text(c.pointee.redirect_uri, "redirect_uri") }
    if unsafe c.pointee.nonce.len > 0 { self.nonce = try unsafe Reading.text(c.pointee.nonce, "nonce") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__exchange_token_request__init(c)
    if !secretHash.isEmpty {
      unsafe c.pointee.secret_hash = Writing.bytes(secretHash)
    }
    if !issuer.isEmpty {
      unsafe c.pointee.issuer = Writing.bytes(issuer)
    }
    if !jwt.isEmpty {
      unsafe c.pointee.jwt = Writing.bytes(jwt)
    }
    if !code.isEmpty {
      unsafe c.pointee.code = Writing.bytes(code)
    }
    if !codeVerifier.isEmpty {
      unsafe c.pointee.code_verifier = Writing.bytes(codeVerifier)
    }
    if !redirectUri.isEmpty {
      unsafe c.pointee.redirect_uri = Writing.bytes(redirectUri)
    }
    if !nonce.isEmpty {
      unsafe c.pointee.nonce = Writing.bytes(nonce)
    }
  }
}

extension WhoAmIRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WhoAmIRequest
  public static var typeName: String { "carillon.v1.WhoAmIRequest" }
  public static var rules: MessageRules { MessageRules(67) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__who_am_irequest()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ _: UnsafePointer<Carrier>) throws(MessageError) {
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__who_am_irequest__init(c)
  }
}

extension WhoAmIResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WhoAmIResponse
  public static var typeName: String { "carillon.v1.WhoAmIResponse" }
  public static var rules: MessageRules { MessageRules(68) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__who_am_iresponse()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
    if unsafe c.pointee.means.len > 0 { self.means = try unsafe Reading.text(c.pointee.means, "means") }
    self.role = Access.Role(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.role.rawValue))
    if unsafe c.pointee.n_bindings > 0 {
      self.bindings = try unsafe Reading.messages(c.pointee.n_bindings, c.pointee.bindings, "bindings")
    }
    if unsafe c.pointee.expire_time != nil { self.expireTime = try unsafe Reading.instant(c.pointee.expire_time, "expire_time") }
    self.accessEnabled = unsafe c.pointee.access_enabled != 0
    if unsafe c.pointee.display_name.len > 0 { self.displayName = try unsafe Reading.text(c.pointee.display_name, "display_name") }
    self.enrolsMachines = unsafe c.pointee.enrols_machines != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__who_am_iresponse__init(c)
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
    if !means.isEmpty {
      unsafe c.pointee.means = Writing.bytes(means)
    }
    unsafe c.pointee.role = .init(rawValue: .init(truncatingIfNeeded: role.rawValue))
    if !bindings.isEmpty {
      unsafe c.pointee.n_bindings = bindings.count
      unsafe c.pointee.bindings = Writing.messages(bindings)
    }
    if let expireTime {
      unsafe c.pointee.expire_time = Writing.instant(expireTime)
    }
    unsafe c.pointee.access_enabled = accessEnabled ? 1 : 0
    if !displayName.isEmpty {
      unsafe c.pointee.display_name = Writing.bytes(displayName)
    }
    unsafe c.pointee.enrols_machines = enrolsMachines ? 1 : 0
  }
}

extension EnableAccessRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EnableAccessRequest
  public static var typeName: String { "carillon.v1.EnableAccessRequest" }
  public static var rules: MessageRules { MessageRules(69) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__enable_access_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
    if unsafe c.pointee.secret_hash.len > 0 { self.secretHash = unsafe Reading.bytes(c.pointee.secret_hash) }
    if unsafe c.pointee.lifetime != nil { self.lifetime = try unsafe Reading.timeout(c.pointee.lifetime, "lifetime") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__enable_access_request__init(c)
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
    if !secretHash.isEmpty {
      unsafe c.pointee.secret_hash = Writing.bytes(secretHash)
    }
    if let lifetime {
      unsafe c.pointee.lifetime = Writing.timeout(lifetime)
    }
  }
}

extension DisableAccessRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DisableAccessRequest
  public static var typeName: String { "carillon.v1.DisableAccessRequest" }
  public static var rules: MessageRules { MessageRules(70) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__disable_access_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ _: UnsafePointer<Carrier>) throws(MessageError) {
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__disable_access_request__init(c)
  }
}

extension AccessStatus: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AccessStatus
  public static var typeName: String { "carillon.v1.AccessStatus" }
  public static var rules: MessageRules { MessageRules(71) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__access_status()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.enabled = unsafe c.pointee.enabled != 0
    if unsafe c.pointee.token != nil {
      self.token = try unsafe Reading.message(c.pointee.token, "token")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__access_status__init(c)
    unsafe c.pointee.enabled = enabled ? 1 : 0
    if let token {
      unsafe c.pointee.token = Writing.message(token)
    }
  }
}

extension CheckAccessRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CheckAccessRequest
  public static var typeName: String { "carillon.v1.CheckAccessRequest" }
  public static var rules: MessageRules { MessageRules(72) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__check_access_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.method.len > 0 { self.method = try unsafe Reading.text(c.pointee.method, "method") }
    if unsafe c.pointee.resource.len > 0 { self.resource = try unsafe Reading.text(c.pointee.resource, "resource") }
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__check_access_request__init(c)
    if !method.isEmpty {
      unsafe c.pointee.method = Writing.bytes(method)
    }
    if !resource.isEmpty {
      unsafe c.pointee.resource = Writing.bytes(resource)
    }
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
  }
}

extension CheckAccessResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CheckAccessResponse
  public static var typeName: String { "carillon.v1.CheckAccessResponse" }
  public static var rules: MessageRules { MessageRules(73) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__check_access_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.allowed = unsafe c.pointee.allowed != 0
    if unsafe c.pointee.binding.len > 0 { self.binding = try unsafe Reading.text(c.pointee.binding, "binding") }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    self.accessEnabled = unsafe c.pointee.access_enabled != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__check_access_response__init(c)
    unsafe c.pointee.allowed = allowed ? 1 : 0
    if !binding.isEmpty {
      unsafe c.pointee.binding = Writing.bytes(binding)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    unsafe c.pointee.access_enabled = accessEnabled ? 1 : 0
  }
}

extension GetAccessReportRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetAccessReportRequest
  public static var typeName: String { "carillon.v1.GetAccessReportRequest" }
  public static var rules: MessageRules { MessageRules(74) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_access_report_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ _: UnsafePointer<Carrier>) throws(MessageError) {
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_access_report_request__init(c)
  }
}

extension AccessReport: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AccessReport
  public static var typeName: String { "carillon.v1.AccessReport" }
  public static var rules: MessageRules { MessageRules(75) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__access_report()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.enabled = unsafe c.pointee.enabled != 0
    if unsafe c.pointee.n_callers > 0 {
      self.callers = try unsafe Reading.messages(c.pointee.n_callers, c.pointee.callers, "callers")
    }
    if unsafe c.pointee.n_workers > 0 {
      self.workers = try unsafe Reading.messages(c.pointee.n_workers, c.pointee.workers, "workers")
    }
    if unsafe c.pointee.n_silent_nodes > 0 {
      self.silentNodes = try unsafe Reading.texts(c.pointee.n_silent_nodes, c.pointee.silent_nodes, "silent_nodes")
    }
    if unsafe c.pointee.n_obstacles > 0 {
      self.obstacles = try unsafe Reading.texts(c.pointee.n_obstacles, c.pointee.obstacles, "obstacles")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__access_report__init(c)
    unsafe c.pointee.enabled = enabled ? 1 : 0
    if !callers.isEmpty {
      unsafe c.pointee.n_callers = callers.count
      unsafe c.pointee.callers = Writing.messages(callers)
    }
    if !workers.isEmpty {
      unsafe c.pointee.n_workers = workers.count
      unsafe c.pointee.workers = Writing.messages(workers)
    }
    if !silentNodes.isEmpty {
      unsafe c.pointee.n_silent_nodes = silentNodes.count
      unsafe c.pointee.silent_nodes = Writing.all(silentNodes)
    }
    if !obstacles.isEmpty {
      unsafe c.pointee.n_obstacles = obstacles.count
      unsafe c.pointee.obstacles = Writing.all(obstacles)
    }
  }
}

extension AccessReport.Caller: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AccessReport__Caller
  public static var typeName: String { "carillon.v1.AccessReport.Caller" }
  public static var rules: MessageRules { MessageRules(76) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__access_report__caller()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
    if unsafe c.pointee.peer.len > 0 { self.peer = try unsafe Reading.text(c.pointee.peer, "peer") }
    if unsafe c.pointee.n_methods > 0 {
      self.methods = try unsafe Reading.texts(c.pointee.n_methods, c.pointee.methods, "methods")
    }
    self.calls = unsafe c.pointee.calls
    self.openStreams = unsafe c.pointee.open_streams
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__access_report__caller__init(c)
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
    if !peer.isEmpty {
      unsafe c.pointee.peer = Writing.bytes(peer)
    }
    if !methods.isEmpty {
      unsafe c.pointee.n_methods = methods.count
      unsafe c.pointee.methods = Writing.all(methods)
    }
    unsafe c.pointee.calls = calls
    unsafe c.pointee.open_streams = openStreams
  }
}

extension AccessReport.Session: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AccessReport__Session
  public static var typeName: String { "carillon.v1.AccessReport.Session" }
  public static var rules: MessageRules { MessageRules(77) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__access_report__session()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.worker.len > 0 { self.worker = try unsafe Reading.text(c.pointee.worker, "worker") }
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__access_report__session__init(c)
    if !worker.isEmpty {
      unsafe c.pointee.worker = Writing.bytes(worker)
    }
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
  }
}

extension AuditEvent: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AuditEvent
  public static var typeName: String { "carillon.v1.AuditEvent" }
  public static var rules: MessageRules { MessageRules(78) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__audit_event()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
    if unsafe c.pointee.principal.len > 0 { self.principal = try unsafe Reading.text(c.pointee.principal, "principal") }
    if unsafe c.pointee.method.len > 0 { self.method = try unsafe Reading.text(c.pointee.method, "method") }
    if unsafe c.pointee.subject.len > 0 { self.subject = try unsafe Reading.text(c.pointee.subject, "subject") }
    self.code = unsafe c.pointee.code
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.peer.len > 0 { self.peer = try unsafe Reading.text(c.pointee.peer, "peer") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    self.count = unsafe c.pointee.count
    if unsafe c.pointee.display_name.len > 0 { self.displayName = try unsafe Reading.text(c.pointee.display_name, "display_name") }
    if unsafe c.pointee.n_changes > 0 {
      self.changes = try unsafe Reading.messages(c.pointee.n_changes, c.pointee.changes, "changes")
    }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.truncated = unsafe c.pointee.truncated != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__audit_event__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
    if !principal.isEmpty {
      unsafe c.pointee.principal = Writing.bytes(principal)
    }
    if !method.isEmpty {
      unsafe c.pointee.method = Writing.bytes(method)
    }
    if !subject.isEmpty {
      unsafe c.pointee.subject = Writing.bytes(subject)
    }
    unsafe c.pointee.code = code
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if !peer.isEmpty {
      unsafe c.pointee.peer = Writing.bytes(peer)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    unsafe c.pointee.count = count
    if !displayName.isEmpty {
      unsafe c.pointee.display_name = Writing.bytes(displayName)
    }
    if !changes.isEmpty {
      unsafe c.pointee.n_changes = changes.count
      unsafe c.pointee.changes = Writing.messages(changes)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.truncated = truncated ? 1 : 0
  }
}

extension ListAuditEventsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListAuditEventsRequest
  public static var typeName: String { "carillon.v1.ListAuditEventsRequest" }
  public static var rules: MessageRules { MessageRules(79) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_audit_events_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_audit_events_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
  }
}

extension ListAuditEventsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListAuditEventsResponse
  public static var typeName: String { "carillon.v1.ListAuditEventsResponse" }
  public static var rules: MessageRules { MessageRules(80) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_audit_events_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_events > 0 {
      self.events = try unsafe Reading.messages(c.pointee.n_events, c.pointee.events, "events")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    if unsafe c.pointee.note != nil {
      self.note = try unsafe Reading.message(c.pointee.note, "note")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_audit_events_response__init(c)
    if !events.isEmpty {
      unsafe c.pointee.n_events = events.count
      unsafe c.pointee.events = Writing.messages(events)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
    if let note {
      unsafe c.pointee.note = Writing.message(note)
    }
  }
}

extension Team: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Team
  public static var typeName: String { "carillon.v1.Team" }
  public static var rules: MessageRules { MessageRules(81) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__team()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.n_operators > 0 {
      self.operators = try unsafe Reading.texts(c.pointee.n_operators, c.pointee.operators, "operators")
    }
    if unsafe c.pointee.n_approvers > 0 {
      self.approvers = try unsafe Reading.texts(c.pointee.n_approvers, c.pointee.approvers, "approvers")
    }
    if unsafe c.pointee.n_viewers > 0 {
      self.viewers = try unsafe Reading.texts(c.pointee.n_viewers, c.pointee.viewers, "viewers")
    }
    if unsafe c.pointee.n_syncers > 0 {
      self.syncers = try unsafe Reading.texts(c.pointee.n_syncers, c.pointee.syncers, "syncers")
    }
    if unsafe c.pointee.n_hosts > 0 {
      self.hosts = try unsafe Reading.texts(c.pointee.n_hosts, c.pointee.hosts, "hosts")
    }
    if unsafe c.pointee.n_queues > 0 {
      self.queues = try unsafe Reading.texts(c.pointee.n_queues, c.pointee.queues, "queues")
    }
    if unsafe c.pointee.n_pools > 0 {
      self.pools = try unsafe Reading.texts(c.pointee.n_pools, c.pointee.pools, "pools")
    }
    if unsafe c.pointee.n_listens > 0 {
      self.listens = try unsafe Reading.texts(c.pointee.n_listens, c.pointee.listens, "listens")
    }
    if unsafe c.pointee.n_emits > 0 {
      self.emits = try unsafe Reading.texts(c.pointee.n_emits, c.pointee.emits, "emits")
    }
    if unsafe c.pointee.n_secrets > 0 {
      self.secrets = try unsafe Reading.texts(c.pointee.n_secrets, c.pointee.secrets, "secrets")
    }
    if unsafe c.pointee.n_jobs > 0 {
      self.jobs = try unsafe Reading.texts(c.pointee.n_jobs, c.pointee.jobs, "jobs")
    }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.last_sync != nil {
      self.lastSync = try unsafe Reading.message(c.pointee.last_sync, "last_sync")
    }
    if unsafe c.pointee.reach != nil {
      self.reach = try unsafe Reading.message(c.pointee.reach, "reach")
    }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    self.lostApprover = unsafe c.pointee.lost_approver != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__team__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if !operators.isEmpty {
      unsafe c.pointee.n_operators = operators.count
      unsafe c.pointee.operators = Writing.all(operators)
    }
    if !approvers.isEmpty {
      unsafe c.pointee.n_approvers = approvers.count
      unsafe c.pointee.approvers = Writing.all(approvers)
    }
    if !viewers.isEmpty {
      unsafe c.pointee.n_viewers = viewers.count
      unsafe c.pointee.viewers = Writing.all(viewers)
    }
    if !syncers.isEmpty {
      unsafe c.pointee.n_syncers = syncers.count
      unsafe c.pointee.syncers = Writing.all(syncers)
    }
    if !hosts.isEmpty {
      unsafe c.pointee.n_hosts = hosts.count
      unsafe c.pointee.hosts = Writing.all(hosts)
    }
    if !queues.isEmpty {
      unsafe c.pointee.n_queues = queues.count
      unsafe c.pointee.queues = Writing.all(queues)
    }
    if !pools.isEmpty {
      unsafe c.pointee.n_pools = pools.count
      unsafe c.pointee.pools = Writing.all(pools)
    }
    if !listens.isEmpty {
      unsafe c.pointee.n_listens = listens.count
      unsafe c.pointee.listens = Writing.all(listens)
    }
    if !emits.isEmpty {
      unsafe c.pointee.n_emits = emits.count
      unsafe c.pointee.emits = Writing.all(emits)
    }
    if !secrets.isEmpty {
      unsafe c.pointee.n_secrets = secrets.count
      unsafe c.pointee.secrets = Writing.all(secrets)
    }
    if !jobs.isEmpty {
      unsafe c.pointee.n_jobs = jobs.count
      unsafe c.pointee.jobs = Writing.all(jobs)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Team__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__team__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if let lastSync {
      unsafe c.pointee.last_sync = Writing.message(lastSync)
    }
    if let reach {
      unsafe c.pointee.reach = Writing.message(reach)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    unsafe c.pointee.lost_approver = lostApprover ? 1 : 0
  }
}

extension Team.Sync: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Team__Sync
  public static var typeName: String { "carillon.v1.Team.Sync" }
  public static var rules: MessageRules { MessageRules(82) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__team__sync()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
    if unsafe c.pointee.commit.len > 0 { self.commit = try unsafe Reading.text(c.pointee.commit, "commit") }
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__team__sync__init(c)
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
    if !commit.isEmpty {
      unsafe c.pointee.commit = Writing.bytes(commit)
    }
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
  }
}

extension Team.Reach: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Team__Reach
  public static var typeName: String { "carillon.v1.Team.Reach" }
  public static var rules: MessageRules { MessageRules(83) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__team__reach()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_modules > 0 {
      self.modules = try unsafe Reading.texts(c.pointee.n_modules, c.pointee.modules, "modules")
    }
    if unsafe c.pointee.n_queues > 0 {
      self.queues = try unsafe Reading.texts(c.pointee.n_queues, c.pointee.queues, "queues")
    }
    if unsafe c.pointee.n_pools > 0 {
      self.pools = try unsafe Reading.texts(c.pointee.n_pools, c.pointee.pools, "pools")
    }
    if unsafe c.pointee.n_secrets > 0 {
      self.secrets = try unsafe Reading.texts(c.pointee.n_secrets, c.pointee.secrets, "secrets")
    }
    if unsafe c.pointee.n_shared_hosts > 0 {
      self.sharedHosts = try unsafe Reading.texts(c.pointee.n_shared_hosts, c.pointee.shared_hosts, "shared_hosts")
    }
    if unsafe c.pointee.n_workers > 0 {
      self.workers = try unsafe Reading.texts(c.pointee.n_workers, c.pointee.workers, "workers")
    }
    if unsafe c.pointee.n_jobs > 0 {
      self.jobs = try unsafe Reading.texts(c.pointee.n_jobs, c.pointee.jobs, "jobs")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__team__reach__init(c)
    if !modules.isEmpty {
      unsafe c.pointee.n_modules = modules.count
      unsafe c.pointee.modules = Writing.all(modules)
    }
    if !queues.isEmpty {
      unsafe c.pointee.n_queues = queues.count
      unsafe c.pointee.queues = Writing.all(queues)
    }
    if !pools.isEmpty {
      unsafe c.pointee.n_pools = pools.count
      unsafe c.pointee.pools = Writing.all(pools)
    }
    if !secrets.isEmpty {
      unsafe c.pointee.n_secrets = secrets.count
      unsafe c.pointee.secrets = Writing.all(secrets)
    }
    if !sharedHosts.isEmpty {
      unsafe c.pointee.n_shared_hosts = sharedHosts.count
      unsafe c.pointee.shared_hosts = Writing.all(sharedHosts)
    }
    if !workers.isEmpty {
      unsafe c.pointee.n_workers = workers.count
      unsafe c.pointee.workers = Writing.all(workers)
    }
    if !jobs.isEmpty {
      unsafe c.pointee.n_jobs = jobs.count
      unsafe c.pointee.jobs = Writing.all(jobs)
    }
  }
}

extension CreateTeamRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateTeamRequest
  public static var typeName: String { "carillon.v1.CreateTeamRequest" }
  public static var rules: MessageRules { MessageRules(84) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_team_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.team != nil {
      self.team = try unsafe Reading.message(c.pointee.team, "team")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_team_request__init(c)
    if let team {
      unsafe c.pointee.team = Writing.message(team)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetTeamRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetTeamRequest
  public static var typeName: String { "carillon.v1.GetTeamRequest" }
  public static var rules: MessageRules { MessageRules(85) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_team_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.team.len > 0 { self.team = try unsafe Reading.text(c.pointee.team, "team") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_team_request__init(c)
    if !team.isEmpty {
      unsafe c.pointee.team = Writing.bytes(team)
    }
  }
}

extension ListTeamsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListTeamsRequest
  public static var typeName: String { "carillon.v1.ListTeamsRequest" }
  public static var rules: MessageRules { MessageRules(86) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_teams_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_teams_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
  }
}

extension ListTeamsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListTeamsResponse
  public static var typeName: String { "carillon.v1.ListTeamsResponse" }
  public static var rules: MessageRules { MessageRules(87) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_teams_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_teams > 0 {
      self.teams = try unsafe Reading.messages(c.pointee.n_teams, c.pointee.teams, "teams")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_teams_response__init(c)
    if !teams.isEmpty {
      unsafe c.pointee.n_teams = teams.count
      unsafe c.pointee.teams = Writing.messages(teams)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension UpdateTeamRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateTeamRequest
  public static var typeName: String { "carillon.v1.UpdateTeamRequest" }
  public static var rules: MessageRules { MessageRules(88) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_team_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.team != nil {
      self.team = try unsafe Reading.message(c.pointee.team, "team")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_team_request__init(c)
    if let team {
      unsafe c.pointee.team = Writing.message(team)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteTeamRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteTeamRequest
  public static var typeName: String { "carillon.v1.DeleteTeamRequest" }
  public static var rules: MessageRules { MessageRules(89) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_team_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.team.len > 0 { self.team = try unsafe Reading.text(c.pointee.team, "team") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_team_request__init(c)
    if !team.isEmpty {
      unsafe c.pointee.team = Writing.bytes(team)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension RecordSyncRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RecordSyncRequest
  public static var typeName: String { "carillon.v1.RecordSyncRequest" }
  public static var rules: MessageRules { MessageRules(90) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__record_sync_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.team.len > 0 { self.team = try unsafe Reading.text(c.pointee.team, "team") }
    if unsafe c.pointee.sync != nil {
      self.sync = try unsafe Reading.message(c.pointee.sync, "sync")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__record_sync_request__init(c)
    if !team.isEmpty {
      unsafe c.pointee.team = Writing.bytes(team)
    }
    if let sync {
      unsafe c.pointee.sync = Writing.message(sync)
    }
  }
}
