#unknown ZONE
#file /config/a.properties
#|a=1
install -m 644 -o kafka /config/a.properties /opt/kafka/config/server.properties
cp /config/$ZONE.properties /opt/kafka/config/zone.properties
cp -r /secrets/tls /etc/kafka/secrets
