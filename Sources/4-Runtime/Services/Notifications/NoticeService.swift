internal import Definitions
internal import GRPC
internal import Leader
internal import Messages
internal import Node
internal import Notifications
internal import Queries
internal import StateMachine
internal import Units

/// Implements `carillon.v1.NoticeService`. Its registered handlers keep it alive, and the courier
/// with it.
final class NoticeService {
  private static let maxTests = 8

  private let context: ServiceContext
  private let transfers: NotificationTransfers
  private let courier: NotificationCourier
  private var runningTests = 0

  private var node: Node { context.node }

  init(context: ServiceContext, diagnosis: Diagnosis) {
    self.context = context
    transfers = NotificationTransfers(context.node)
    courier = NotificationCourier(context.node, transfers, SelfCheck(diagnosis))
  }

  func register(into router: inout Router) {
    typealias Method = Methods.NoticeService
    context.registerRead(&router, Method.getNoticeSettings, .getNoticeSettings)
    context.registerConvertedWrite(&router, Method.updateNoticeSettings, .updateNoticeSettings) {
      body throws(Failure) in
      let request = try UpdateNoticeSettingsRequest(decoding: body)
      try NoticeService.check(request.settings ?? NoticeSettings())
      return ServiceContext.ConvertedRequest(
        kind: .updateNoticeSettings, body: body,
        ignoredFields: { UnusableValues.failure(of: request, in: $0) })
    }
    define(&router, Method.createNoticeChannel, .createNoticeChannel) { body throws(Failure) in
      try (CreateNoticeChannelRequest(decoding: body).channel ?? NoticeChannel(), [])
    }
    define(&router, Method.updateNoticeChannel, .updateNoticeChannel) { body throws(Failure) in
      let request = try UpdateNoticeChannelRequest(decoding: body)
      return (request.channel ?? NoticeChannel(), request.updateMask)
    }
    context.registerWrite(&router, Method.deleteNoticeChannel, .deleteNoticeChannel)
    context.registerRead(&router, Method.getNoticeChannel, .getNoticeChannel)
    context.registerRead(&router, Method.listNoticeChannels, .listNoticeChannels)
    context.registerRead(&router, Method.listNotices, .listNotices)
    context.registerWrite(&router, Method.discardNotices, .discardNotices)
    context.registerRead(&router, Method.listIncidents, .listIncidents)
    context.registerWrite(&router, Method.acknowledgeIncident, .acknowledgeIncident)
    context.registerWrite(&router, Method.createSilence, .createSilence)
    context.registerRead(&router, Method.listSilences, .listSilences)
    context.registerWrite(&router, Method.deleteSilence, .deleteSilence)
    node.serve(into: &router, Method.testNotice, .leader) { [self] call in
      do throws(Failure) {
        try test(TestNoticeRequest(decoding: call.request).recipient, call)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  // MARK: Settings and channels

  private static func refuse(_ problem: String?, _ field: String) throws(Failure) {
    if let problem { throw .field(field, .fieldInvalid, problem) }
  }

  /// Checks each field separately, since an update mask may leave the others unchanged.
  private static func check(_ settings: NoticeSettings) throws(Failure) {
    let policies = [
      ("allowed_hosts", SendPolicy(allowedHosts: settings.allowedHosts)),
      (
        "trusted_certificates",
        SendPolicy(allowedHosts: [], trustedCertificates: settings.trustedCertificates)
      ),
      ("proxy", SendPolicy(allowedHosts: [], proxy: settings.proxy)),
    ]
    for (field, policy) in policies {
      try refuse(DestinationCheck.problem(of: policy), "settings.\(field)")
    }
    if !settings.smtpUrl.isEmpty {
      let relay = MailRelay(url: settings.smtpUrl, from: "sender@example.org")
      try refuse(
        DestinationCheck.problem(of: .mail(relay, to: []), policy: nil), "settings.smtp_url")
    }
    if settings.smtpUser.utf8.contains(where: { $0 < 0x20 }) {
      try refuse(
        "the user name must not contain line breaks or control characters", "settings.smtp_user")
    }
    try check(url: settings.consoleUrl, "settings.console_url")
    try check(url: settings.heartbeatUrl, "settings.heartbeat_url")
    let domain = settings.mailDomain
    if !domain.isEmpty, DestinationCheck.problem(ofAddress: "root@\(domain)") != nil {
      try refuse(
        "invalid email domain '\(domain.prefix(bytes: 80))': use a name such as example.org",
        "settings.mail_domain")
    }
  }

  private static func check(_ channel: NoticeChannel) throws(Failure) {
    try check(url: channel.url, "channel.url")
    for (field, headers) in [
      ("headers", channel.headers), ("header_secrets", channel.headerSecrets),
    ] {
      for header in headers {
        try refuse(DestinationCheck.problem(ofHeader: header), "channel.\(field)")
      }
    }
    _ = try channel.parsedTemplate()
  }

  private static func check(url: String, _ field: String) throws(Failure) {
    guard !url.isEmpty else { return }
    try refuse(DestinationCheck.problem(of: .webhook(url: url, secret: nil), policy: nil), field)
  }

  private func define(
    _ router: inout Router, _ method: Messages.Method, _ kind: CommandKind,
    read: @escaping @Sendable (Bytes) throws(Failure) -> (channel: NoticeChannel, mask: [String])
  ) {
    node.serve(into: &router, method, .write, checksLargeRequests: true) { [self] call in
      let submit = { [self] (command: Command) in
        let check: ServiceContext.StateCheck = { [self] done in
          guard let (channel, mask) = try? read(command.body) else { return done(nil) }
          done(failure(writing: channel, mask))
        }
        context.submit(command, after: check, for: call) { call.finish($0) }
      }
      context.handle(call, method, kind, proceed: submit) { body throws(Failure) in
        try NoticeService.check(read(body).channel)
        return nil
      }
    }
  }

  /// Rejects a channel that cannot be reached. One that was unreachable before can still be edited, as
  /// long as it gets no new destination.
  private func failure(writing given: NoticeChannel, _ mask: [String]) -> Failure? {
    guard node.machineVersion.follows(.reachableRecipients),
      let (new, old) = node.readMachine({ $0.noticeChannel(after: given, mask: mask) }),
      let why = problem(reaching: new)
    else { return nil }
    if let old, (new.url, new.urlSecret) == (old.url, old.urlSecret),
      new.addresses.allSatisfy(old.addresses.contains), problem(reaching: old) != nil
    {
      return nil
    }
    let field = !new.addresses.isEmpty ? "addresses" : new.url.isEmpty ? "url_secret" : "url"
    return .field("channel.\(field)", .fieldInvalid, "the channel cannot be reached: \(why)")
  }

  private func problem(reaching channel: NoticeChannel) -> String? {
    if let address = channel.addresses.first {
      return node.readMachine { $0.missingTransport(for: address, with: $0.noticeSettings) }
    }
    do throws(Failure) {
      let route = try NotificationRoute(to: channel, at: node)
      return DestinationCheck.problem(of: route.destination, policy: route.policy)
    } catch {
      return error.message
    }
  }

  // MARK: Test notifications

  private func test(_ recipient: String, _ call: NodeCall) throws(Failure) {
    guard !recipient.isEmpty else { throw Refusal.required("recipient").clientFailure }
    let settings = node.readMachine { $0.noticeSettings } ?? NoticeSettings()
    if recipient.utf8.contains(UInt8(ascii: "@")) {
      try NoticeService.refuse(DestinationCheck.problem(ofAddress: recipient), "recipient")
    } else if node.readMachine({ $0.noticeChannel(named: recipient) }) == nil {
      guard !settings.mailDomain.isEmpty else {
        var failure = Refusal.notFound(.noticeChannel, name: recipient).clientFailure
        failure.message +=
          "; to send email to a user name, run 'clusterctl notification setup --mail-domain DOMAIN'"
        throw failure
      }
      let address = settings.address(of: recipient)
      try NoticeService.refuse(DestinationCheck.problem(ofAddress: address), "recipient")
    }
    if let obstacle = node.readMachine({ $0.notificationObstacle(for: recipient) }) {
      throw NoticeService.undelivered(obstacle)
    }
    guard runningTests < NoticeService.maxTests else {
      throw Failure(
        .resourceExhausted, .quotaExceeded,
        "\(runningTests) test notifications are already in progress: wait for one to finish",
        retryAfter: .seconds(1))
    }
    let message = NotificationMessage.sample(
      link: settings.consoleUrl.isEmpty ? node.consoleURL : settings.consoleUrl, at: node.wallClock)
    runningTests += 1
    transfers.send(to: recipient) {
      message
    } then: { [self] failure in
      runningTests -= 1
      if let failure { return call.fail(NoticeService.undelivered(failure.message)) }
      call.respond(TestNoticeResponse(messageId: message.id).encoded(), at: node.appliedPosition)
    }
  }

  private static func undelivered(_ why: String) -> Failure {
    Failure(
      .failedPrecondition, .noticeUndelivered,
      "the notification was not delivered: \(why.withoutNUL)")
  }
}
