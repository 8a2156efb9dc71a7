if [ -n "$copy" ]; then
  cp -fLR @config@/* "$copy/"
fi
