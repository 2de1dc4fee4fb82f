"""Receives Alertmanager's notifications on the loopback port that the argument names, and prints each alert as a line of JSON."""

import json
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        group = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        for alert in group["alerts"]:
            print(json.dumps({"path": self.path, "group": group["groupKey"]} | alert), flush=True)
        self.send_response(200)
        self.end_headers()


HTTPServer(("127.0.0.1", int(sys.argv[1])), Webhook).serve_forever()
