
@storage-tool@ format --ignore-formatted \
  --cluster-id=@cluster-id@@more@ --config "$config"
