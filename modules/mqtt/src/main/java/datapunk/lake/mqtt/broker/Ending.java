package datapunk.lake.mqtt.broker;

import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.vertx.mqtt.messages.codes.MqttDisconnectReasonCode;
import java.util.Locale;

/** Why the broker ends a connection, and what a client of MQTT 5 is told. */
enum Ending {
    NOT_SIGNED_IN(MqttDisconnectReasonCode.NOT_AUTHORIZED),
    KEY_WRONG(MqttDisconnectReasonCode.NOT_AUTHORIZED),
    KEY_REVOKED(MqttDisconnectReasonCode.NOT_AUTHORIZED),
    GUESSING(MqttDisconnectReasonCode.CONNECTION_RATE_EXCEEDED),
    MALFORMED(MqttDisconnectReasonCode.PROTOCOL_ERROR),
    TOO_LARGE(MqttDisconnectReasonCode.PACKET_TOO_LARGE),
    NO_ROOM(MqttDisconnectReasonCode.QUOTA_EXCEEDED),
    TOO_SLOW(MqttDisconnectReasonCode.QUOTA_EXCEEDED),
    STORE_AWAY(MqttDisconnectReasonCode.SERVER_BUSY),
    TAKEN_OVER(MqttDisconnectReasonCode.SESSION_TAKEN_OVER),
    FRIENDS_CHANGED(MqttDisconnectReasonCode.ADMINISTRATIVE_ACTION),
    STOPPING(MqttDisconnectReasonCode.SERVER_SHUTTING_DOWN);

    private final MqttDisconnectReasonCode reason;

    Ending(MqttDisconnectReasonCode reason) {
        this.reason = reason;
    }

    MqttMessage packet() {
        return MqttMessageBuilders.disconnect().reasonCode(reason.value()).build();
    }

    /** The name in metrics and in the log. */
    String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
