internal import CCurl
internal import Curl
internal import Units

/// Sends one notification through libcurl, and blocks the calling thread until that is done.
enum CurlTransfer {
  /// Reports the outcome before closing the connection, because a server may never reply to QUIT.
  static func run(
    _ request: TransferRequest, sockets: TransferSockets, report: (SendOutcome) -> Void
  ) {
    guard
      let handle = CurlHandle(
        request.url, proxy: request.proxy, timeout: request.policy.timeout, sockets: sockets)
    else { return report(.failed(SendFailure(message: "cannot initialize libcurl"))) }
    // The status decides the outcome, so the rest of the body is not needed.
    handle.stopsAtBody = true
    if request.url.scheme != "http" {
      handle.trust(SystemAuthorities.read() + request.policy.trustedCertificates.utf8)
    }
    var dialogue: MailDialogue?
    switch request.kind {
    case .mail(let relay, let recipients):
      dialogue = MailDialogue(user: relay.user, password: relay.password)
      handle.mail(request.body, from: relay.from, to: recipients) { line, isSent in
        if isSent { dialogue?.sent(line) } else { dialogue?.received(line) }
      }
      secure(handle, for: relay, at: request.url)
    case .post(let headers):
      handle.useHTTP(userAgent: "Carillon", headers: headers)
      handle.post(request.body)
    case .get: handle.useHTTP(userAgent: "Carillon")
    }
    let response = handle.perform()
    report(TransferResult(response: response, dialogue: dialogue).outcome(of: request))
    withExtendedLifetime(handle) {}
  }

  /// Sets the options for STARTTLS and for the login.
  private static func secure(_ handle: CurlHandle, for relay: MailRelay, at url: ParsedURL) {
    if url.scheme == "smtp", !relay.allowsPlaintext {
      if url.isLoopback {
        // A local server may require STARTTLS, but its certificate is rarely issued for `localhost`.
        handle.set(CURLOPT_USE_SSL, Int(CARILLON_CURL_TLS_IF_OFFERED))
        handle.set(CURLOPT_SSL_VERIFYPEER, 0)
        handle.set(CURLOPT_SSL_VERIFYHOST, 0)
      } else {
        handle.set(CURLOPT_USE_SSL, Int(CARILLON_CURL_TLS_REQUIRED))
      }
    }
    if !relay.user.isEmpty {
      handle.set(CURLOPT_USERNAME, relay.user)
      handle.set(CURLOPT_PASSWORD, relay.password)
      // libcurl would prefer Kerberos or NTLM where a server offers them.
      handle.set(CURLOPT_LOGIN_OPTIONS, "AUTH=PLAIN;AUTH=LOGIN;AUTH=CRAM-MD5")
    }
  }
}
