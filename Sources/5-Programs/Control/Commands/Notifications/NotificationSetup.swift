internal import ArgumentParser
internal import Client
internal import Messages
internal import Units

enum NotificationSettingsOptions: FlagTable {
  static let type = MessageType(NoticeSettings.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "operators", "operators",
      """
      An email address or channel to notify of the cluster's own problems, and of jobs that have no \
      recipients (default: the channels with --all-jobs). Can be repeated.
      """,
      valueName: "recipient"),
    FlagRow(
      "weekly_summary", "weekly-summary",
      "Send the operators a summary now and every seven days, which also proves that email arrives."
    ),
    FlagRow(
      "smtp_url", "smtp", "The mail server: smtp://HOST[:PORT] with STARTTLS, or smtps://HOST.",
      valueName: "url"),
    FlagRow("sender", "from", "The sender address of emails.", valueName: "address"),
    FlagRow(
      "mail_domain", "mail-domain",
      "The domain to append to a recipient without one, so that root becomes root@DOMAIN.",
      valueName: "domain"),
    FlagRow(
      "smtp_user", "smtp-user", "The user name for logging in to the mail server.",
      valueName: "name"),
    FlagRow(
      "smtp_password_secret", "smtp-password-secret",
      "The name of the secret that contains the mail server password.",
      valueName: "secret"),
    FlagRow(
      "allow_plaintext", "smtp-plaintext",
      "Send email without TLS. Cannot be combined with --smtp-user."),
    FlagRow(
      "trusted_certificates", "trust",
      "A PEM file of certificate authorities to trust in addition to the system's.",
      valueName: "file", completion: .file()
    ) {
      let pem = try read($0[0], for: "--trust")
      return ["trusted_certificates": .text(String(decoding: pem, as: UTF8.self))]
    },
    FlagRow(
      "proxy", "proxy", "The proxy for webhook requests: http://HOST:PORT.", valueName: "url"),
    FlagRow(
      "console_url", "console-url", "The URL of the web console, for links in notifications.",
      valueName: "url"),
    FlagRow(
      "digest_window", "digest-window",
      """
      During a burst of notifications, send each recipient at most one message in this period \
      (default: 1m).
      """),
    FlagRow("timeout", "send-timeout", "The time limit for one delivery attempt (default: 30s)."),
    FlagRow(
      "heartbeat_url", "heartbeat-url",
      """
      A URL that the cluster requests regularly while it is working, so that an external \
      monitor can detect an outage.
      """,
      valueName: "url"),
    FlagRow(
      "heartbeat_url_secret", "heartbeat-url-secret",
      "The name of a secret that contains the heartbeat URL.",
      valueName: "secret"),
    FlagRow(
      "heartbeat_interval", "heartbeat-interval", "How often the heartbeat is sent (default: 1m)."),
  ]

  static func read(_ path: String, for flag: String) throws(Problem) -> Bytes {
    do {
      return try SmallFile.read(path, limit: 64 << 10)
    } catch {
      throw Problem("cannot read \(path) for \(flag): \(error)", status: .data)
    }
  }
}

struct NotificationSetup: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "setup",
    abstract: "Show or change the notification settings.",
    discussion: """
      Configures the operators, the mail server, the hosts that webhooks may reach, and the \
      heartbeat. Without flags, it shows the current settings. Settings that you do not specify are unchanged, and \
      an empty value, as in --proxy '', clears a setting.

      Examples:
        clusterctl notification setup --smtp smtp://localhost \\
          --from carillon@example.org --operators ops@example.org \\
          --weekly-summary
        clusterctl notification setup --smtp-user carillon \\
          --smtp-password-file password.txt
        clusterctl notification setup --allow hooks.slack.com
        clusterctl notification setup --mail-domain example.org
        clusterctl notification setup \\
          --heartbeat-url https://monitor.example.org/ping/carillon
      """, aliases: ["settings"])

  @OptionGroup var global: GlobalOptions
  @OptionGroup var settings: FieldFlags<Updating<NotificationSettingsOptions>>
  @Option(
    help: ArgumentHelp(
      """
      Read the mail server password from this file (- for standard input), and store it as the \
      secret \(NoticeSettings.passwordSecret).
      """,
      valueName: "file"), completion: .file())
  var smtpPasswordFile: String?
  @Option(
    help: ArgumentHelp(
      "Allow webhooks to HOST, HOST:PORT, *.DOMAIN or *. Can be repeated.", valueName: "host"))
  var allow: [String] = []
  @Option(
    help: ArgumentHelp("Remove an entry that --allow added. Can be repeated.", valueName: "host"))
  var disallow: [String] = []
  @Flag(
    help: """
      Remove the operators, and declare that the cluster needs none, because its log or its metrics are \
      monitored. 'clusterctl doctor' fails until you use this flag or name operators.
      """)
  var noOperators = false
  @Flag(help: "Validate the settings without changing them.") var dryRun = false

  static func stored(on cluster: Cluster) async throws -> NoticeSettings {
    try await cluster.read(Methods.NoticeService.getNoticeSettings, GetNoticeSettingsRequest())
  }

  func run(on cluster: Cluster) async throws {
    let printer = Printer(format: cluster.output)
    let stored = try await NotificationSetup.stored(on: cluster)
    var request = try await request(changing: stored)
    guard !request.updateMask.isEmpty else {
      return printer.object(stored, name: "settings") { stored.lines }
    }
    let method = Methods.NoticeService.updateNoticeSettings
    if let smtpPasswordFile {
      let password = TextFileDecoder.password(
        try NotificationSettingsOptions.read(smtpPasswordFile, for: "--smtp-password-file"))
      // Validate first, so that rejected settings do not replace the password in use.
      request.validateOnly = true
      let _: NoticeSettings = try await cluster.write(method, request)
      try await store(password, on: cluster)
    }
    request.validateOnly = dryRun
    let changed: NoticeSettings = try await cluster.write(method, request)
    printer.object(changed, name: "settings") {
      changed.lines + [
        dryRun
          ? "dry run: nothing was changed"
          : "saved; to test the settings: clusterctl notification test RECIPIENT"
      ]
    }
  }

  private var mask: [String] {
    settings.given.paths + (smtpPasswordFile == nil ? [] : ["smtp_password_secret"])
      + (allow.isEmpty && disallow.isEmpty ? [] : ["allowed_hosts"])
  }

  func request(changing stored: NoticeSettings) async throws -> UpdateNoticeSettingsRequest {
    var wanted: NoticeSettings = try await settings.given.message(FieldValues(of: stored))
    if smtpPasswordFile != nil {
      guard settings.given["smtp_password_secret"] == nil else {
        throw Problem(
          "--smtp-password-file and --smtp-password-secret cannot be used together", status: .usage)
      }
      wanted.smtpPasswordSecret = NoticeSettings.passwordSecret
    }
    var mask = mask
    if wanted.operators == [""] { wanted.operators = [] }
    if noOperators {
      guard !mask.contains("operators") else {
        throw Problem("--operators and --no-operators cannot be used together", status: .usage)
      }
      wanted.operators = []
      if !stored.operators.isEmpty { mask.append("operators") }
    }
    if noOperators || stored.noOperators && mask.contains("operators") {
      wanted.noOperators = noOperators
      mask.append("no_operators")
    }
    for host in ChoiceText.split(disallow) {
      guard stored.allowedHosts.contains(host) else {
        throw Problem(
          "cannot disallow '\(host)' because it is not in the list of allowed hosts",
          hint: "'clusterctl notification setup' shows the list", status: .data)
      }
      wanted.allowedHosts.removeAll { $0 == host }
    }
    for host in ChoiceText.split(allow) where !wanted.allowedHosts.contains(host) {
      wanted.allowedHosts.append(host)
    }
    return UpdateNoticeSettingsRequest(
      settings: wanted, updateMask: mask, expectedVersion: stored.version)
  }

  private func store(_ password: Bytes, on cluster: Cluster) async throws {
    let secret = Secret(
      name: NoticeSettings.passwordSecret, description: "The password at the mail server.",
      value: password, noJobs: true)
    do {
      let _: Secret = try await cluster.write(
        Methods.SecretService.updateSecret,
        UpdateSecretRequest(secret: secret, updateMask: ["value"], validateOnly: dryRun))
    } catch let problem as Problem where problem.status == .missing {
      let _: Secret = try await cluster.write(
        Methods.SecretService.createSecret,
        CreateSecretRequest(secret: secret, validateOnly: dryRun))
    }
  }
}

extension NoticeSettings {
  fileprivate var lines: [String] {
    let authorities = UInt64(trustedCertificates.ranges(of: "-----BEGIN").count)
    let server = smtpUrl + (allowPlaintext ? ", without TLS" : "")
    return ["notification settings   version \(version)"]
      + FieldLine.all([
        "operators": operators.isEmpty
          ? noOperators
            ? "none, as an admin has declared (channels with --all-jobs are still notified)"
            : "the channels with --all-jobs, if any (set with --operators or --no-operators)"
          : operators.joined(separator: ", "),
        "summary": weeklySummary ? summaryText : "none (turn on with --weekly-summary)",
        "mail server": smtpUrl.isEmpty ? "none (set with --smtp)" : server,
        "from": sender,
        "mail domain": mailDomain,
        "login": smtpUser.isEmpty ? "" : "\(smtpUser), with the secret \(smtpPasswordSecret)",
        "webhooks to": allowedHosts.isEmpty
          ? "no allowed hosts" : allowedHosts.joined(separator: ", "),
        "proxy": proxy,
        "trusts": authorities == 0
          ? "" : NumberText.count(authorities, "additional CA certificate"),
        "links to": consoleUrl.isEmpty ? "the leader's console" : consoleUrl,
        "digest": digestWindow.map { DurationText.exact($0) } ?? "",
        "timeout": timeout.map { DurationText.exact($0) } ?? "",
        "heartbeat": heartbeatTarget.isEmpty
          ? "none (set with --heartbeat-url)"
          : "\(heartbeatTarget), every \(DurationText.exact(heartbeatInterval ?? .minutes(1)))",
        "last sent": heartbeatTarget.isEmpty ? "" : heartbeatStatus,
      ])
  }

  private var summaryText: String {
    summaryTime.map { "weekly, next at \(TimeText.utc($0 + .hours(7 * 24)))" }
      ?? "weekly, not sent yet"
  }

  private var heartbeatStatus: String {
    let success = heartbeatSuccessTime.map { "delivered at \(TimeText.utc($0))" }
    let last = success.map { "; last \($0)" } ?? ""
    if !heartbeatWithheldReason.isEmpty {
      return "withheld because \(heartbeatWithheldReason)\(last)"
    }
    return heartbeatError.isEmpty ? success ?? "not sent yet" : "failed: \(heartbeatError)\(last)"
  }
}
