package datapunk.lake.bench.live;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** The connection of a phone, with as little of its protocol as sending needs: the load shares the lake's processors. */
public abstract sealed class Wire implements Closeable {
    private final Socket socket = new Socket();
    final DataInputStream in;
    final DataOutputStream out;

    private Wire(int port) throws IOException {
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    /** Connects a phone. */
    public interface Opener {
        /** A new connection. */
        Wire open(Phone phone) throws IOException;
    }

    /** The lake has answered that it did not keep a message. The text is the status, and whether it said when to retry. */
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String answer) {
            super(answer);
        }
    }

    /** HTTP/1.1 to this port. */
    public static Opener http(int port) {
        return phone -> new Http(port, phone);
    }

    /** MQTT 3.1.1 with QoS 1 to this port. */
    public static Opener mqtt(int port) {
        return phone -> new Mqtt(port, phone);
    }

    /** Sends a message. @param length how many of its bytes, for a connection that breaks */
    abstract void send(byte[] message, int length) throws IOException;

    /** Returns when the lake has acknowledged the message. */
    abstract void awaitAcknowledgement() throws IOException;

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private static final class Http extends Wire {
        private final String head;

        Http(int port, Phone phone) throws IOException {
            super(port);
            head = "POST /in HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + phone.key()
                    + "\r\nContent-Type: application/json\r\nContent-Length: ";
        }

        @Override
        void send(byte[] message, int length) throws IOException {
            out.write((head + message.length + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            out.write(message, 0, length);
            out.flush();
        }

        @Override
        void awaitAcknowledgement() throws IOException {
            byte[] bytes = new byte[2048];
            String answer = "";
            while (!answer.contains("\r\n\r\n")) {
                int read = in.read(bytes);
                if (read < 0) {
                    throw new EOFException();
                }
                answer += new String(bytes, 0, read, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
            }
            int at = answer.indexOf("content-length: ") + "content-length: ".length();
            int length = Integer.parseInt(answer, at, answer.indexOf('\r', at), 10);
            in.skipNBytes(answer.indexOf("\r\n\r\n") + 4L + length - answer.length());
            if (!answer.startsWith("http/1.1 2")) {
                throw new Refusal(
                        answer.substring(9, 12) + (answer.contains("retry-after: ") ? " with Retry-After" : ""));
            }
        }
    }

    private static final class Mqtt extends Wire {
        private static final int CONNECT = 0x10;
        private static final int PUBLISH_RETAINED_QOS_1 = 0x33;
        private static final int CONNACK_ACCEPTED = 0x2002_0000;
        private static final int PUBACK = 0x4002_0000;

        /** Version 3.1.1; user, password and clean session; no keep-alive. */
        private static final int OPTIONS = 0x04C2_0000;

        private final Phone phone;
        private final String topic;
        private int packet;

        Mqtt(int port, Phone phone) throws IOException {
            super(port);
            this.phone = phone;
            topic = "owntracks/bench/" + phone.id();
        }

        private void signIn() throws IOException {
            begin(CONNECT, 16 + 2 * phone.id().length() + phone.key().length());
            out.writeUTF("MQTT");
            out.writeInt(OPTIONS);
            out.writeUTF(phone.id());
            out.writeUTF(phone.id());
            out.writeUTF(phone.key());
            out.flush();
            expect(CONNACK_ACCEPTED);
        }

        private void begin(int type, int length) throws IOException {
            out.write(type);
            for (int rest = length; rest > 0; rest >>= 7) {
                out.write(rest > 127 ? rest | 128 : rest);
            }
        }

        @Override
        void send(byte[] message, int length) throws IOException {
            if (packet == 0) {
                signIn();
            }
            packet = packet % 65_535 + 1;
            begin(PUBLISH_RETAINED_QOS_1, 4 + topic.length() + message.length);
            out.writeUTF(topic);
            out.writeShort(packet);
            out.write(message, 0, length);
            out.flush();
        }

        @Override
        void awaitAcknowledgement() throws IOException {
            expect(PUBACK | packet);
        }

        private void expect(int wanted) throws IOException {
            int answer = in.readInt();
            if (answer != wanted) {
                throw new Refusal("MQTT " + Integer.toHexString(answer));
            }
        }
    }
}
